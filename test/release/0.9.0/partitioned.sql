CREATE FUNCTION public.outbox_delivery_remove() RETURNS trigger
    LANGUAGE plpgsql
    AS $$begin
  delete from "public"."outbox_delivery" where id = new.id;
  return null;
end$$;
CREATE FUNCTION public.outbox_delivery_resume() RETURNS trigger
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    AS $$begin
  if tg_op = 'UPDATE' and new.status = 0 then
    update "public"."outbox_delivery" set is_waiting = false where id = new.id;
  else
    update "public"."outbox_delivery" set is_waiting = false, has_waiters = true
    where id = (select n.id from "public"."outbox_delivery" n
      where n.destination = old.destination and n.ordering_key >= old.ordering_key and n.ordering_key <= old.ordering_key
        and n.id > old.id and n.lane is not null and (n.status = 0 or n.holds_key)
      order by n.ordering_key, n.id limit 1 for update);
  end if;
  return null;
end$$;
CREATE TABLE public.outbox_aggregate (
    aggregatetype character varying(255) NOT NULL,
    aggregateid character varying(255) NOT NULL,
    sequence bigint NOT NULL
)
WITH (fillfactor='80');
CREATE TABLE public.outbox_delivery (
    id bigint NOT NULL,
    event_id uuid NOT NULL,
    destination character varying(100) NOT NULL,
    ordering_key bigint,
    lane smallint,
    status smallint DEFAULT 0 NOT NULL,
    holds_key boolean DEFAULT false NOT NULL,
    payload_bytes integer NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    redrives integer DEFAULT 0 NOT NULL,
    available_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    lease_owner text,
    lease_until timestamp with time zone,
    lease_version bigint DEFAULT 0 NOT NULL,
    last_error text,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    done_at timestamp with time zone,
    history jsonb,
    is_waiting boolean DEFAULT false NOT NULL,
    has_waiters boolean DEFAULT false NOT NULL,
    expiries smallint DEFAULT 0 NOT NULL,
    is_isolated boolean DEFAULT false NOT NULL,
    failed_at timestamp with time zone,
    redriven_at timestamp with time zone,
    endpoint text,
    receiver text,
    is_postponed boolean DEFAULT false NOT NULL,
    is_erased boolean DEFAULT false NOT NULL,
    CONSTRAINT outbox_delivery_check CHECK (((ordering_key IS NULL) = (lane IS NULL))),
    CONSTRAINT outbox_delivery_status_check CHECK ((status = ANY (ARRAY[0, 1, 2])))
)
WITH (fillfactor='40', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_insert_scale_factor='0.05', autovacuum_analyze_scale_factor='0.05', autovacuum_vacuum_cost_delay='0');
CREATE TABLE public.outbox_delivery_archive (
    id bigint NOT NULL,
    event_id uuid NOT NULL,
    destination character varying(100) NOT NULL,
    attempts integer NOT NULL,
    done_at timestamp with time zone NOT NULL,
    outcome text DEFAULT 'delivered'::text NOT NULL,
    history jsonb,
    CONSTRAINT outbox_delivery_archive_outcome_check CHECK ((outcome = ANY (ARRAY['delivered'::text, 'discarded'::text])))
);
ALTER TABLE public.outbox_delivery ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.outbox_delivery_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.outbox_delivery_operation (
    id integer NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    actor text NOT NULL,
    action text NOT NULL,
    reason text NOT NULL,
    details jsonb DEFAULT '{}'::jsonb NOT NULL,
    affected integer NOT NULL
);
ALTER TABLE public.outbox_delivery_operation ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.outbox_delivery_operation_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.outbox_delivery_relay (
    id smallint DEFAULT 1 NOT NULL,
    slot text,
    system_id text,
    publication text,
    epoch bigint DEFAULT 0 NOT NULL,
    owner text,
    lease_until timestamp with time zone,
    "position" pg_lsn,
    part_lsn pg_lsn,
    part_taken integer DEFAULT 0 NOT NULL,
    horizon pg_snapshot,
    horizon_at timestamp with time zone,
    next_horizon pg_snapshot,
    next_horizon_at timestamp with time zone,
    next_lsn pg_lsn,
    switched_at timestamp with time zone,
    last_error text,
    CONSTRAINT outbox_delivery_relay_id_check CHECK ((id = 1))
)
WITH (fillfactor='50');
CREATE SEQUENCE public.outbox_delivery_relay_mode
    AS smallint
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    MAXVALUE 3
    CACHE 1;
CREATE SEQUENCE public.outbox_delivery_token
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE public.outbox_destination (
    destination character varying(100) NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    resume_at timestamp with time zone DEFAULT '1970-01-01 00:00:00+00'::timestamp with time zone NOT NULL,
    last_error text,
    paused_at timestamp with time zone,
    paused_by text,
    pause_reason text,
    delivered bigint DEFAULT 0 NOT NULL,
    progressed_at timestamp with time zone,
    failing_since timestamp with time zone,
    failed_at timestamp with time zone,
    failed_count integer DEFAULT 0 NOT NULL,
    only_failed_id bigint,
    is_down boolean DEFAULT false NOT NULL,
    accepted_at timestamp with time zone,
    recovered_at timestamp with time zone,
    unconfigured_at timestamp with time zone,
    is_external boolean DEFAULT false NOT NULL
)
WITH (fillfactor='50');
CREATE TABLE public.outbox_destination_receiver (
    destination character varying(100) NOT NULL,
    receiver text NOT NULL,
    kind text NOT NULL,
    name text NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    resume_at timestamp with time zone DEFAULT '1970-01-01 00:00:00+00'::timestamp with time zone NOT NULL,
    last_error text,
    failing_since timestamp with time zone,
    failed_at timestamp with time zone,
    failed_count integer DEFAULT 0 NOT NULL,
    only_failed_id bigint,
    is_down boolean DEFAULT false NOT NULL,
    accepted_at timestamp with time zone,
    recovered_at timestamp with time zone,
    CONSTRAINT outbox_destination_receiver_kind_check CHECK ((kind = ANY (ARRAY['endpoint'::text, 'host'::text])))
)
WITH (fillfactor='70');
CREATE TABLE public.outbox_event (
    id uuid NOT NULL,
    aggregatetype character varying(255) NOT NULL,
    aggregateid character varying(255) NOT NULL,
    type character varying(255) NOT NULL,
    payload jsonb,
    headers jsonb DEFAULT '{}'::jsonb NOT NULL,
    version integer DEFAULT 1 NOT NULL,
    sequence bigint,
    destinations text[] NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    wal_xid xid8
)
PARTITION BY RANGE (id);
CREATE TABLE public.outbox_event_dedupe (
    digest bytea NOT NULL,
    event_ids uuid[] NOT NULL,
    expires_at timestamp with time zone NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.02');
CREATE TABLE public.outbox_event_default (
    id uuid CONSTRAINT outbox_event_id_not_null NOT NULL,
    aggregatetype character varying(255) CONSTRAINT outbox_event_aggregatetype_not_null NOT NULL,
    aggregateid character varying(255) CONSTRAINT outbox_event_aggregateid_not_null NOT NULL,
    type character varying(255) CONSTRAINT outbox_event_type_not_null NOT NULL,
    payload jsonb,
    headers jsonb DEFAULT '{}'::jsonb CONSTRAINT outbox_event_headers_not_null NOT NULL,
    version integer DEFAULT 1 CONSTRAINT outbox_event_version_not_null NOT NULL,
    sequence bigint,
    destinations text[] CONSTRAINT outbox_event_destinations_not_null NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() CONSTRAINT outbox_event_created_at_not_null NOT NULL,
    wal_xid xid8
);
CREATE TABLE public.outbox_event_legacy (
    id uuid CONSTRAINT outbox_event_id_not_null NOT NULL,
    aggregatetype character varying(255) CONSTRAINT outbox_event_aggregatetype_not_null NOT NULL,
    aggregateid character varying(255) CONSTRAINT outbox_event_aggregateid_not_null NOT NULL,
    type character varying(255) CONSTRAINT outbox_event_type_not_null NOT NULL,
    payload jsonb,
    headers jsonb DEFAULT '{}'::jsonb CONSTRAINT outbox_event_headers_not_null NOT NULL,
    version integer DEFAULT 1 CONSTRAINT outbox_event_version_not_null NOT NULL,
    sequence bigint,
    destinations text[] CONSTRAINT outbox_event_destinations_not_null NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() CONSTRAINT outbox_event_created_at_not_null NOT NULL,
    wal_xid xid8
);
CREATE TABLE public.outbox_event_p20270111 (
    id uuid CONSTRAINT outbox_event_id_not_null NOT NULL,
    aggregatetype character varying(255) CONSTRAINT outbox_event_aggregatetype_not_null NOT NULL,
    aggregateid character varying(255) CONSTRAINT outbox_event_aggregateid_not_null NOT NULL,
    type character varying(255) CONSTRAINT outbox_event_type_not_null NOT NULL,
    payload jsonb,
    headers jsonb DEFAULT '{}'::jsonb CONSTRAINT outbox_event_headers_not_null NOT NULL,
    version integer DEFAULT 1 CONSTRAINT outbox_event_version_not_null NOT NULL,
    sequence bigint,
    destinations text[] CONSTRAINT outbox_event_destinations_not_null NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() CONSTRAINT outbox_event_created_at_not_null NOT NULL,
    wal_xid xid8
);
CREATE TABLE public.outbox_event_scheduled (
    id uuid NOT NULL,
    due_at timestamp with time zone NOT NULL,
    place bigint NOT NULL,
    cancel_key character varying(255),
    dedupe_digest bytea,
    aggregatetype character varying(255) NOT NULL,
    aggregateid character varying(255) NOT NULL,
    type character varying(255) NOT NULL,
    payload jsonb NOT NULL,
    payload_bytes integer NOT NULL,
    headers jsonb NOT NULL,
    version integer NOT NULL,
    ordering_key bigint,
    destinations text[] NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.02');
ALTER TABLE public.outbox_event_scheduled ALTER COLUMN place ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.outbox_event_scheduled_place_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE VIEW public.outbox_event_status AS
 SELECT e.id AS event_id,
    e.type,
    e.aggregatetype,
    e.aggregateid,
    e.sequence,
    t.destination,
        CASE
            WHEN (d.status = 1) THEN 'dead'::text
            WHEN ((d.status = 0) AND (d.lease_until > clock_timestamp())) THEN 'processing'::text
            WHEN (d.status = 0) THEN 'pending'::text
            WHEN (a.outcome = 'discarded'::text) THEN 'discarded'::text
            WHEN ((d.id IS NULL) AND (a.id IS NULL) AND ((e.wal_xid IS NOT NULL) AND (NOT COALESCE(( SELECT (pg_visible_in_snapshot(e.wal_xid, r.horizon) AND (e.created_at <= r.horizon_at))
               FROM public.outbox_delivery_relay r), false)))) THEN 'unread'::text
            ELSE 'done'::text
        END AS state,
    COALESCE(d.attempts, a.attempts) AS attempts,
    d.last_error,
        CASE
            WHEN (d.status = 0) THEN d.available_at
            ELSE NULL::timestamp with time zone
        END AS available_at,
    e.created_at,
    COALESCE(d.done_at, a.done_at) AS done_at
   FROM (((public.outbox_event e
     CROSS JOIN LATERAL unnest(e.destinations) t(destination))
     LEFT JOIN public.outbox_delivery d ON (((d.event_id = e.id) AND ((d.destination)::text = t.destination))))
     LEFT JOIN public.outbox_delivery_archive a ON (((a.event_id = e.id) AND ((a.destination)::text = t.destination) AND (d.id IS NULL))));
CREATE TABLE public.outbox_lane (
    destination character varying(100) NOT NULL,
    lane smallint NOT NULL,
    lease_owner text,
    lease_until timestamp with time zone,
    lease_version bigint DEFAULT 0 NOT NULL,
    revision bigint DEFAULT 0 NOT NULL,
    claimed_at timestamp with time zone DEFAULT '1970-01-01 00:00:00+00'::timestamp with time zone NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_cost_delay='0');
CREATE TABLE public.outbox_schema_version (
    component text NOT NULL,
    version integer NOT NULL,
    compatible_from integer NOT NULL,
    migrated_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE public.outbox_webhook_attempt (
    message_id uuid NOT NULL,
    event_table text NOT NULL,
    attempts jsonb DEFAULT '[]'::jsonb NOT NULL,
    is_requested boolean DEFAULT false NOT NULL
);
CREATE TABLE public.outbox_webhook_endpoint (
    id uuid NOT NULL,
    tenant text NOT NULL,
    url text NOT NULL,
    types text[],
    secrets jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    failing_since timestamp with time zone,
    failed_at timestamp with time zone,
    disabled_at timestamp with time zone,
    disabled_reason text,
    description text,
    headers jsonb,
    receives_from timestamp with time zone DEFAULT now(),
    reported_at timestamp with time zone
);
CREATE TABLE public.processed_events (
    consumer_name character varying(100) NOT NULL COLLATE pg_catalog."C",
    event_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    event_type character varying(255) NOT NULL,
    content_digest bytea NOT NULL,
    result jsonb,
    processed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    aggregate_digest text
);
CREATE TABLE public.processed_events_failed (
    id bigint NOT NULL,
    consumer_name character varying(100) NOT NULL COLLATE pg_catalog."C",
    message_id character varying(255) NOT NULL COLLATE pg_catalog."C",
    event_type character varying(255),
    attempts integer DEFAULT 1 NOT NULL,
    last_error text NOT NULL,
    failed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    parked_at timestamp with time zone,
    source text,
    content_type text,
    headers jsonb,
    body bytea,
    aggregate_digest text
);
ALTER TABLE public.processed_events_failed ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.processed_events_failed_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.processed_events_operation (
    id integer NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    actor text NOT NULL,
    action text NOT NULL,
    reason text NOT NULL,
    details jsonb NOT NULL,
    affected integer NOT NULL
);
ALTER TABLE public.processed_events_operation ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.processed_events_operation_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.processed_events_sequence (
    consumer_name text NOT NULL COLLATE pg_catalog."C",
    aggregate_digest bytea NOT NULL,
    sequence text NOT NULL COLLATE pg_catalog."C"
);
ALTER TABLE ONLY public.outbox_event ATTACH PARTITION public.outbox_event_default DEFAULT;
ALTER TABLE ONLY public.outbox_event ATTACH PARTITION public.outbox_event_legacy FOR VALUES FROM (MINVALUE) TO ('01a3020b-6c00-0000-0000-000000000000');
ALTER TABLE ONLY public.outbox_event ATTACH PARTITION public.outbox_event_p20270111 FOR VALUES FROM ('01a3020b-6c00-0000-0000-000000000000') TO ('01a30731-c800-0000-0000-000000000000');
INSERT INTO public.outbox_aggregate VALUES ('order', 'done-delete', 1);
INSERT INTO public.outbox_aggregate VALUES ('order', 'done-keep', 1);
INSERT INTO public.outbox_aggregate VALUES ('order', 'done-archive', 1);
INSERT INTO public.outbox_aggregate VALUES ('order', 'dead', 2);
INSERT INTO public.outbox_aggregate VALUES ('order', 'deferred', 1);
INSERT INTO public.outbox_aggregate VALUES ('order', 'discarded', 1);
INSERT INTO public.outbox_aggregate VALUES ('order', 'redriven', 1);
INSERT INTO public.outbox_aggregate VALUES ('order', 'retrying', 1);
INSERT INTO public.outbox_aggregate VALUES ('order', 'leased', 1);
INSERT INTO public.outbox_aggregate VALUES ('order', 'pending', 2);
INSERT INTO public.outbox_aggregate VALUES ('order', 'behind-retrying', 3);
INSERT INTO public.outbox_aggregate VALUES ('order', 'behind-dead', 3);
INSERT INTO public.outbox_aggregate VALUES ('order', 'released', 1);
INSERT INTO public.outbox_aggregate VALUES ('order', 'replayed', 1);
INSERT INTO public.outbox_aggregate VALUES ('order', 'deduplicated', 1);
INSERT INTO public.outbox_aggregate VALUES ('order', 'overdue', 0);
INSERT INTO public.outbox_aggregate VALUES ('order', 'future', 0);
INSERT INTO public.outbox_aggregate VALUES ('order', 'cancelable', 0);
INSERT INTO public.outbox_aggregate VALUES ('order', 'recovered', 1);
INSERT INTO public.outbox_aggregate VALUES ('order', 'erased', 2);
INSERT INTO public.outbox_aggregate VALUES ('article', 'interrupted-ordered', 4);
INSERT INTO public.outbox_aggregate VALUES ('article', 'overtaken', 2);
INSERT INTO public.outbox_aggregate VALUES ('held-by-replay', 'held-by-replay', 3);
INSERT INTO public.outbox_aggregate VALUES ('held-by-backfill', 'held-by-backfill', 3);
INSERT INTO public.outbox_aggregate VALUES ('hold-released', 'hold-released', 3);
INSERT INTO public.outbox_aggregate VALUES ('pruned', 'pruned', 3);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (9, '01a2e1fb-6b05-779f-8aa2-c223c60b5821', 'memory', 3531214584680711034, 26, 0, false, 49, 0, 0, '2027-01-04 18:34:40.263016+00', NULL, NULL, 18850815, NULL, '2027-01-04 18:34:40.263017+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (6, '01a2e1fb-6b00-73b9-87dc-80a5821b2523', 'memory', 3531214584680711034, 26, 1, true, 49, 1, 0, '2027-01-04 18:34:40.262996+00', NULL, NULL, 18850815, 'responded 422', '2027-01-04 18:34:40.262996+00', NULL, '[{"at": "2027-01-04T18:34:40.299166+00:00", "error": "responded 422", "attempt": 1}]', false, true, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (2, '01a2e1fb-6929-725e-a0d1-4bd2fd0b3a30', 'memory', 3198945319346908254, 30, 2, false, 54, 1, 0, '2027-01-04 18:34:39.78767+00', NULL, NULL, 8385884, NULL, '2027-01-04 18:34:39.78767+00', '2027-01-04 18:34:39.867664+00', NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (11, '01a2e1fb-6c45-703d-a668-611abe4d119a', 'memory', 4794054482570354649, 25, 0, false, 51, 1, 0, '2027-01-04 18:34:40.582564+00', 'fixture', '2027-01-04 18:35:10.592053+00', 22043587, NULL, '2027-01-04 18:34:40.582564+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (8, '01a2e1fb-6b04-72b9-a6be-289e844562a5', 'memory', 3138784988434991054, 14, 0, true, 53, 0, 3, '2027-01-04 18:34:40.602246+00', NULL, NULL, 18850815, 'responded 422', '2027-01-04 18:34:40.26301+00', NULL, '[{"at": "2027-01-04T18:34:40.299329+00:00", "error": "responded 422", "attempt": 1}, {"at": "2027-01-04T18:34:40.602248+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, '2027-01-04 18:34:40.602256+00', NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (12, '01a2e1fb-6c5c-709b-947d-a917f1711262', 'memory', -2646137609640480637, 3, 0, false, 52, 0, 0, '2027-01-04 18:34:40.60944+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:40.60944+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (13, '01a2e1fb-6c5c-709b-947d-aebd9e311a02', 'memory', -2646137609640480637, 3, 0, false, 52, 0, 0, '2027-01-04 18:34:40.609533+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:40.609533+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (14, '01a2e1fb-6c5c-709b-947d-b0726d0fefe7', 'other', NULL, NULL, 0, false, 51, 0, 0, '2027-01-04 18:34:40.609544+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:40.609544+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (10, '01a2e1fb-6b0d-707c-ad03-d0886dbd1e3e', 'other', NULL, NULL, 0, false, 56, 0, 0, '2027-01-04 18:34:40.88241+00', NULL, NULL, 16906312, 'destination unreachable: connection refused', '2027-01-04 18:34:40.271779+00', NULL, NULL, false, false, 0, false, '2027-01-04 18:34:40.288411+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (4, '01a2e1fb-6b00-73b9-87dc-7b835c5b824d', 'memory', -8585345737115112284, 4, 0, true, 53, 1, 0, '2027-01-04 18:55:46.765201+00', NULL, NULL, 18850815, 'responded 500', '2027-01-04 18:34:40.262922+00', NULL, '[{"at": "2027-01-04T18:34:40.298931+00:00", "error": "responded 500", "attempt": 1}]', false, false, 0, false, '2027-01-04 18:34:40.29768+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (5, '01a2e1fb-6b00-73b9-87dc-7f7cacf30ad8', 'memory', 6039738314966916317, 29, 0, true, 53, 0, 0, '2027-01-04 19:34:40.29912+00', NULL, NULL, 18850815, 'deferred: not yet', '2027-01-04 18:34:40.262987+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (16, '01a2e1fb-78f6-74da-a4be-76d564d4d225', 'chained', 2598036521121182813, 29, 0, false, 60, 0, 0, '2027-01-04 18:34:43.838484+00', NULL, NULL, 28877054, NULL, '2027-01-04 18:34:43.838484+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (17, '01a2e1fb-78f6-74da-a4be-7aa045df5ab3', 'chained', 2598036521121182813, 29, 0, false, 60, 0, 0, '2027-01-04 18:34:43.838496+00', NULL, NULL, 28877054, NULL, '2027-01-04 18:34:43.838496+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (19, '01a2e1fb-7907-7718-bf7d-2bed805c2a44', 'chained', 3912047141850050093, 13, 0, false, 56, 0, 0, '2027-01-04 18:34:43.850236+00', NULL, NULL, 28877054, NULL, '2027-01-04 18:34:43.850237+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (20, '01a2e1fb-7907-7718-bf7d-2f5a9201f19e', 'chained', 3912047141850050093, 13, 0, false, 56, 0, 0, '2027-01-04 18:34:43.850247+00', NULL, NULL, 28877054, NULL, '2027-01-04 18:34:43.850247+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (15, '01a2e1fb-78f3-7461-9e3c-ab4cddaa2796', 'chained', 2598036521121182813, 29, 0, true, 60, 1, 0, '2027-01-04 19:07:15.688962+00', NULL, NULL, 28877054, 'responded 500', '2027-01-04 18:34:43.838405+00', NULL, '[{"at": "2027-01-04T18:34:43.983688+00:00", "error": "responded 500", "attempt": 1}]', false, true, 0, false, '2027-01-04 18:34:43.982109+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (18, '01a2e1fb-7907-7718-bf7d-25fe94acb2cd', 'chained', 3912047141850050093, 13, 1, true, 56, 1, 0, '2027-01-04 18:34:43.850185+00', NULL, NULL, 28877054, 'responded 422', '2027-01-04 18:34:43.850185+00', NULL, '[{"at": "2027-01-04T18:34:43.983821+00:00", "error": "responded 422", "attempt": 1}]', false, true, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (21, '01a2e1fb-790d-773a-8989-f955af170d2b', 'chained', 7663906213480179022, 14, 1, false, 53, 1, 0, '2027-01-04 18:34:43.854342+00', NULL, NULL, 28877054, 'responded 422', '2027-01-04 18:34:43.854342+00', NULL, '[{"at": "2027-01-04T18:34:43.983887+00:00", "error": "responded 422", "attempt": 1}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (25, '01a2e1fb-79b1-771e-ba8c-fd322d1f1a26', 'limited', NULL, NULL, 0, false, 52, 0, 0, '2027-01-04 18:34:44.018792+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:44.018792+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (26, '01a2e1fb-79b1-771e-ba8d-0011628ea4f5', 'down', NULL, NULL, 0, false, 49, 0, 0, '2027-01-04 19:19:42.425022+00', NULL, NULL, 35959348, 'destination unreachable: connection refused', '2027-01-04 18:34:44.018801+00', NULL, NULL, false, false, 0, false, '2027-01-04 18:34:44.051749+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (27, '01a2e1fb-79d5-7718-a5d6-ece57e3106c1', 'crashing', NULL, NULL, 0, false, 52, 3, 0, '2027-01-04 18:34:44.054794+00', 'fixture', '2027-01-04 18:35:14.756152+00', 50390198, NULL, '2027-01-04 18:34:44.054794+00', NULL, '[{"at": "2027-01-04T18:34:44.493921+00:00", "error": "the lease of the last attempt ended without an outcome (process died or hung)", "attempt": 1}, {"at": "2027-01-04T18:34:44.769945+00:00", "error": "the lease of the last attempt ended without an outcome (process died or hung)", "attempt": 2}]', false, false, 2, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (28, '01a2e1fb-790d-773a-8989-fc7dd4322c16', 'chained', -7196170306861064110, 18, 0, false, 58, 0, 5, '2027-01-04 18:34:44.805354+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:44.805354+00', NULL, '[{"at": "2027-01-04T18:34:44.805295+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (36, '01a2e1fb-8707-7771-8793-72d205548439', 'customer-webhooks', NULL, NULL, 1, false, 231, 1, 0, '2027-01-04 18:34:47.432513+00', NULL, NULL, 64320691, 'endpoint accb0489-4289-4f66-8b7c-779250c808cc: the endpoint is disabled.', '2027-01-04 18:34:47.432513+00', NULL, '[{"at": "2027-01-04T18:34:47.583937+00:00", "error": "endpoint accb0489-4289-4f66-8b7c-779250c808cc: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'accb0489-4289-4f66-8b7c-779250c808cc', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (38, '01a2e1fb-8741-76dd-97e6-9965946b9324', 'customer-webhooks', NULL, NULL, 1, false, 229, 1, 0, '2027-01-04 18:34:47.490682+00', NULL, NULL, 64320691, 'endpoint aa42f962-f169-4ced-9ee9-9a190073e1be: the endpoint is disabled.', '2027-01-04 18:34:47.490682+00', NULL, '[{"at": "2027-01-04T18:34:47.584035+00:00", "error": "endpoint aa42f962-f169-4ced-9ee9-9a190073e1be: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'aa42f962-f169-4ced-9ee9-9a190073e1be', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (37, '01a2e1fb-8724-77d8-b299-6a77fdbbea51', 'customer-webhooks', NULL, NULL, 0, false, 223, 1, 0, '2027-01-04 19:34:47.625484+00', NULL, NULL, 64320691, 'endpoint ddf597c9-6cb9-4cff-a787-32e943594cc4: the server responded 410.', '2027-01-04 18:34:47.461344+00', NULL, '[{"at": "2027-01-04T18:34:47.625485+00:00", "error": "endpoint ddf597c9-6cb9-4cff-a787-32e943594cc4: the server responded 410.", "attempt": 1}]', false, false, 0, false, '2027-01-04 18:34:47.622928+00', NULL, 'ddf597c9-6cb9-4cff-a787-32e943594cc4', 'endpoint:ddf597c9-6cb9-4cff-a787-32e943594cc4', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (39, '01a2e1fb-876c-721b-98ae-c6c5df58f8f8', 'customer-webhooks', NULL, NULL, 0, false, 229, 1, 0, '2027-01-04 19:34:47.62561+00', NULL, NULL, 64320691, 'endpoint 60c21ea7-f9b1-49bd-8373-d83b5390eab1: the server responded 500.', '2027-01-04 18:34:47.537188+00', NULL, '[{"at": "2027-01-04T18:34:47.625611+00:00", "error": "endpoint 60c21ea7-f9b1-49bd-8373-d83b5390eab1: the server responded 500.", "attempt": 1}]', false, false, 0, false, '2027-01-04 18:34:47.622928+00', NULL, '60c21ea7-f9b1-49bd-8373-d83b5390eab1', 'endpoint:60c21ea7-f9b1-49bd-8373-d83b5390eab1', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (40, '01a2e1fb-8822-7722-a35d-8851304112b1', 'audited', -9210661910680325884, 4, 0, false, 24, 1, 0, '2027-01-04 18:34:47.717118+00', 'fixture', '2027-01-04 18:35:17.72928+00', 82382165, NULL, '2027-01-04 18:34:47.717118+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, true);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (41, '01a2e1fb-8860-72d5-9a2d-3ecc24df34f6', 'audited', -9210661910680325884, 4, 0, false, 24, 0, 0, '2027-01-04 18:34:47.777284+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:47.777284+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (42, '01a2e1fb-887c-70ae-aa4c-2c78e6390b3d', 'customer-webhooks-unsent', NULL, NULL, 0, false, 72, 0, 0, '2027-01-04 18:34:47.805315+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:47.805315+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (43, '01a2e1fb-8885-708f-8c82-642c212ad67d', 'customer-webhooks-fan-out', NULL, NULL, 0, false, 42, 0, 0, '2027-01-04 18:34:47.816622+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:47.816622+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (44, '01a2e1fb-888a-764d-89b4-e49e25b71c7d', 'prices', NULL, NULL, 0, false, 60, 0, 0, '2027-01-04 18:34:47.831189+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:47.831189+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (45, '01a2e1fb-88d0-7721-8c95-f415cedc5f82', 'provider', NULL, NULL, 0, false, 16643, 0, 0, '2027-01-04 18:34:47.893069+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:47.89307+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (50, '01a2e1fb-93dd-74a8-ba6c-ae7cfc6b510d', 'notices', NULL, NULL, 0, false, 155, 0, 0, '2027-01-04 18:34:50.718426+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:50.718426+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (49, '01a2e1fb-9334-720e-89c3-d2325d2a9162', 'customer-webhooks', NULL, NULL, 1, false, 205, 1, 10, '2027-01-04 18:34:50.680134+00', NULL, NULL, 128167740, 'endpoint 18a073a0-ace3-4de2-a8db-f6cd1580b541: retries exhausted after 1: the server responded 400.', '2027-01-04 18:34:50.550487+00', NULL, '[{"at": "2027-01-04T18:34:50.563723+00:00", "error": "endpoint 18a073a0-ace3-4de2-a8db-f6cd1580b541: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-04T18:34:50.680136+00:00", "redrivenBy": "WebhooksModule"}, {"at": "2027-01-04T18:34:50.723362+00:00", "error": "endpoint 18a073a0-ace3-4de2-a8db-f6cd1580b541: retries exhausted after 1: the server responded 400.", "attempt": 1}]', false, false, 0, false, NULL, '2027-01-04 18:34:50.680144+00', '18a073a0-ace3-4de2-a8db-f6cd1580b541', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (53, '01a2e1fb-94cc-7795-825a-9a9922526577', 'notices', NULL, NULL, 0, false, 151, 0, 0, '2027-01-04 18:34:50.957177+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:50.957177+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (54, '01a2e1fb-9579-763d-9d70-415ecfe5fb15', 'notices', NULL, NULL, 0, false, 109, 0, 0, '2027-01-04 18:34:51.130826+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:51.130826+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (60, '01a2e1fb-9638-72f3-9450-c8d763c1f97d', 'customer-webhooks', NULL, NULL, 1, false, 203, 1, 0, '2027-01-04 18:34:51.321239+00', NULL, NULL, 210741445, 'endpoint 95dc11d7-fc5e-496c-a38f-211d73ed702d: the endpoint is disabled.', '2027-01-04 18:34:51.321239+00', NULL, '[{"at": "2027-01-04T18:34:51.342489+00:00", "error": "endpoint 95dc11d7-fc5e-496c-a38f-211d73ed702d: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, '95dc11d7-fc5e-496c-a38f-211d73ed702d', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (58, '01a2e1fb-95f0-713a-a4a6-531bc2c4ce22', 'customer-webhooks', NULL, NULL, 0, false, 213, 0, 14, '2027-01-04 18:34:51.953644+00', NULL, NULL, 199152162, 'endpoint a419a131-0692-4250-af48-02b9d1a26f01: retries exhausted after 1: the server responded 400.', '2027-01-04 18:34:51.24943+00', NULL, '[{"at": "2027-01-04T18:34:51.270983+00:00", "error": "endpoint a419a131-0692-4250-af48-02b9d1a26f01: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-04T18:34:51.953645+00:00", "redrivenBy": "WebhooksModule"}]', false, false, 0, false, NULL, '2027-01-04 18:34:51.953653+00', 'a419a131-0692-4250-af48-02b9d1a26f01', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (62, '01a2e1fb-9674-737e-8eff-5989f1e65711', 'customer-webhooks', NULL, NULL, 1, false, 211, 1, 0, '2027-01-04 18:34:51.381444+00', NULL, NULL, 221317926, 'endpoint 95dc11d7-fc5e-496c-a38f-211d73ed702d: the endpoint is disabled.', '2027-01-04 18:34:51.381445+00', NULL, '[{"at": "2027-01-04T18:34:51.395891+00:00", "error": "endpoint 95dc11d7-fc5e-496c-a38f-211d73ed702d: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, '95dc11d7-fc5e-496c-a38f-211d73ed702d', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (64, '01a2e1fb-968b-743b-9e36-444ca4c465da', 'mails', NULL, NULL, 0, false, 17, 0, 0, '2027-01-04 18:34:51.404225+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:51.404225+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (65, '01a2e1fb-968e-778a-ad2e-790daa0f061c', 'reports', NULL, NULL, 0, false, 20, 1, 0, '2027-01-04 19:34:51.587569+00', NULL, NULL, 226470009, 'responded 502', '2027-01-04 18:34:51.406527+00', NULL, '[{"at": "2027-01-04T18:34:51.58757+00:00", "error": "responded 502", "attempt": 1, "retryAfterMs": 3600000}]', false, false, 0, false, '2027-01-04 18:34:51.587371+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (69, '01a2e1fb-9755-720a-ac13-850e4261259a', 'mails', NULL, NULL, 0, false, 21, 0, 0, '2027-01-04 18:34:51.606648+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:51.606648+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (67, '01a2e1fb-973d-73c4-9403-962f67c58c58', 'customer-webhooks', NULL, NULL, 0, false, 201, 0, 0, '2027-01-04 19:12:55.680256+00', NULL, NULL, 234260188, 'endpoint c8898e81-694a-4ee2-aeb3-95ba282d9d90: the endpoint could not be loaded: none of the "keys" of WebhooksModule opens its secret. Add the key that sealed it, or rotate the secret.', '2027-01-04 18:34:51.583113+00', NULL, NULL, false, false, 0, false, '2027-01-04 18:34:51.610131+00', NULL, 'c8898e81-694a-4ee2-aeb3-95ba282d9d90', 'endpoint:c8898e81-694a-4ee2-aeb3-95ba282d9d90', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (70, '01a2e1fb-95af-72f6-8d69-3637f5d5f8e5', 'customer-webhooks', NULL, NULL, 0, false, 206, 0, 13, '2027-01-04 18:34:51.837131+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:51.837131+00', NULL, '[{"at": "2027-01-04T18:34:51.83712+00:00", "redrivenBy": "WebhooksModule"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (71, '01a2e1fb-98f5-720a-9b54-e3ec5c58299f', 'customer-webhooks-unsent', NULL, NULL, 0, false, 134, 0, 0, '2027-01-04 18:34:52.022085+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:52.022085+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (72, '01a2e1fb-98fa-7468-9ccd-9b24b0b3aa9b', 'customer-webhooks-fan-out', NULL, NULL, 0, false, 38, 0, 0, '2027-01-04 18:34:52.027334+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:52.027334+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (73, '01a2e1fb-98ff-71bc-b209-0f16bd5b2e06', 'refunds', NULL, NULL, 0, false, 60, 0, 0, '2027-01-04 18:34:52.033207+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:52.033207+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (91, '01a2e1fb-9fc2-72ee-af44-69d20cd0574b', 'index', NULL, NULL, 1, false, 74, 1, 15, '2027-01-04 18:34:53.938166+00', NULL, NULL, 252883994, 'responded 422', '2027-01-04 18:34:53.938166+00', NULL, '[{"at": "2027-01-04T18:34:53.996534+00:00", "error": "responded 422", "attempt": 1}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (102, '01a2e1fb-9fc9-74bd-a33f-e4da6483714f', 'index', NULL, NULL, 0, false, 78, 0, 19, '2027-01-04 18:34:54.014024+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:54.014024+00', NULL, '[{"at": "2027-01-04T18:34:54.014013+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (103, '01a2e1fb-9fd5-725a-8a15-fce10e1a4f46', 'counter', NULL, NULL, 0, false, 72, 0, 20, '2027-01-04 18:34:54.026281+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:54.026281+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (105, '01a2e1fb-9fd7-7738-aa88-ec606e818aee', 'history', -4414593770471859024, 16, 0, false, 80, 0, 21, '2027-01-04 18:34:54.043982+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:54.043982+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (107, '01a2e1fb-9fe9-739b-8832-02e0f43bada5', 'history', 8725256272600926676, 20, 0, false, 70, 0, 22, '2027-01-04 18:34:54.060165+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:54.060165+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (110, '01a2e1fb-a140-77ff-987a-7f6fc81fedfa', 'unserved', NULL, NULL, 0, false, 66, 0, 0, '2027-01-04 18:34:54.145606+00', NULL, NULL, 0, NULL, '2027-01-04 18:34:54.145606+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery_archive VALUES (3, '01a2e1fb-6a84-76f7-a1c1-a1bc1988cde1', 'memory', 1, '2027-01-04 18:34:40.226774+00', 'delivered', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (7, '01a2e1fb-6b04-72b9-a6be-2596522a8d8c', 'memory', 1, '2027-01-04 18:34:40.32249+00', 'discarded', '[{"at": "2027-01-04T18:34:40.299307+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (29, '01a2e1fb-8634-7495-914d-0aac05601b25', 'audited', 2, '2027-01-04 18:34:47.669385+00', 'delivered', '[{"at": "2027-01-04T18:34:47.446453+00:00", "error": "responded 502", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (47, '01a2e1fb-91c1-77fd-8801-7335b694552f', 'customer-webhooks', 1, '2027-01-04 18:34:50.506346+00', 'delivered', '[{"at": "2027-01-04T18:34:50.264731+00:00", "error": "endpoint 2b8cbcb0-b6d4-4a98-9aa3-ea2c10ca96da: retries exhausted after 1: the server responded 401.", "attempt": 1}, {"at": "2027-01-04T18:34:50.451604+00:00", "redrivenBy": "WebhooksModule"}]');
INSERT INTO public.outbox_delivery_archive VALUES (52, '01a2e1fb-943c-76ae-b9ad-e9b32a82f016', 'customer-webhooks', 1, '2027-01-04 18:34:51.137713+00', 'delivered', '[{"at": "2027-01-04T18:34:50.839049+00:00", "error": "endpoint bafb5420-6fc0-4d2c-9d1d-14b150fbe886: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-04T18:34:50.9279+00:00", "redrivenBy": "WebhooksModule"}, {"at": "2027-01-04T18:34:50.959836+00:00", "error": "endpoint bafb5420-6fc0-4d2c-9d1d-14b150fbe886: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-04T18:34:51.07692+00:00", "redrivenBy": "WebhooksModule"}]');
INSERT INTO public.outbox_delivery_archive VALUES (94, '01a2e1fb-9fb6-7548-a3e1-5efddd0b5406', 'index', -1, '2027-01-04 18:34:53.756326+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (95, '01a2e1fb-9fc2-72ee-af44-69d20cd0574b', 'index', -1, '2027-01-04 18:34:53.763824+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (96, '01a2e1fb-9fc6-73a9-8741-2ddf4a7b3651', 'index', -1, '2027-01-04 18:34:53.767782+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (97, '01a2e1fb-9fc9-74bd-a33f-e4da6483714f', 'index', -1, '2027-01-04 18:34:53.769978+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (99, '01a2e1fb-9fcb-76df-8b51-6fdb7854071b', 'counter', -1, '2027-01-04 18:34:53.771956+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (101, '01a2e1fb-9fd0-7479-88af-3728fa394e82', 'history', -1, '2027-01-04 18:34:53.779835+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (92, '01a2e1fb-9fc6-73a9-8741-2ddf4a7b3651', 'index', 1, '2027-01-04 18:34:54.007386+00', 'discarded', '[{"at": "2027-01-04T18:34:53.99661+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (104, '01a2e1fb-9fd5-725a-8a15-fce10e1a4f46', 'counter', -1, '2027-01-04 18:34:53.781879+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (106, '01a2e1fb-9fd7-7738-aa88-ec606e818aee', 'history', -1, '2027-01-04 18:34:53.784969+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (108, '01a2e1fb-9fe9-739b-8832-02e0f43bada5', 'history', -1, '2027-01-04 18:34:53.802379+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (89, '01a2e1fb-9fee-7557-956f-f0093868a45a', 'loyalty', 1, '2027-01-04 18:34:54.076009+00', 'discarded', '[{"at": "2027-01-04T18:34:53.87811+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (109, '01a2e1fb-a0ef-70ca-9be7-afd0d75ffef8', 'loyalty', 0, '2027-01-04 18:34:54.076033+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (128, '01a2e1fb-a54d-76d5-afe9-989184d389cd', 'mirror', -1, '2027-01-04 18:34:55.18314+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-04 18:34:40.321849+00', 'operator', 'discard', 'fixture', '{"aggregateId": "discarded"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (2, '2027-01-04 18:34:40.325324+00', 'operator', 'pause', 'fixture', '{"destination": "other"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (3, '2027-01-04 18:34:40.6024+00', 'operator', 'redrive', 'fixture', '{"aggregateId": "redriven"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (4, '2027-01-04 18:34:44.013126+00', 'operator', 'release', 'fixture', '{"aggregateId": "released"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (5, '2027-01-04 18:34:44.774449+00', 'operator', 'replay', 'fixture', '{"aggregateId": "replayed"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (6, '2027-01-04 18:34:47.774077+00', 'operator', 'erase', 'fixture', '{"events": 1, "inFlight": 1, "scheduled": 0, "undelivered": 1, "aggregateType": "order"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (7, '2027-01-04 18:34:50.012074+00', 'operator', 'pause', 'fixture', '{"destination": "notices"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (8, '2027-01-04 18:34:50.014268+00', 'operator', 'pause', 'fixture', '{"destination": "mails"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (9, '2027-01-04 18:34:50.451732+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["47"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (10, '2027-01-04 18:34:50.680232+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["49"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (11, '2027-01-04 18:34:50.927992+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["52"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (12, '2027-01-04 18:34:51.077074+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["52"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (13, '2027-01-04 18:34:51.833501+00', 'WebhooksModule', 'replay', 'the customer requested a retry', '{"eventIds": ["01a2e1fb-95af-72f6-8d69-3637f5d5f8e5"], "destination": "customer-webhooks"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (14, '2027-01-04 18:34:51.953739+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["58"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (15, '2027-01-04 18:34:53.931568+00', 'operator', 'backfill', 'fixture', '{"types": ["article.published"], "destination": "index", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 4);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (16, '2027-01-04 18:34:53.955464+00', 'operator', 'backfill', 'fixture', '{"types": ["article.liked"], "destination": "counter", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (17, '2027-01-04 18:34:53.967636+00', 'operator', 'backfill', 'fixture', '{"hold": {"until": "2027-01-04T19:34:53.969733+00:00", "aggregateTypes": ["article"]}, "types": ["article.edited"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (18, '2027-01-04 18:34:54.007345+00', 'operator', 'discard', 'fixture', '{"aggregateId": "backfill-discarded"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (19, '2027-01-04 18:34:54.010982+00', 'operator', 'replay', 'fixture', '{"aggregateId": "backfill-replayed", "destination": "index"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (20, '2027-01-04 18:34:54.021908+00', 'operator', 'backfill', 'fixture', '{"types": ["article.liked"], "destination": "counter", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (21, '2027-01-04 18:34:54.034532+00', 'operator', 'backfill', 'fixture', '{"hold": {"until": "2027-01-04T19:34:54.035181+00:00", "aggregateTypes": ["article"]}, "types": ["article.edited"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (22, '2027-01-04 18:34:54.051145+00', 'operator', 'backfill', 'fixture', '{"types": ["article.moved"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z", "allowOutOfOrder": true}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (26, '2027-01-04 18:34:55.270633+00', 'operator', 'replay', 'retention hold', '{"hold": {"until": "2027-01-04T19:34:55.271324+00:00", "aggregateTypes": ["held-by-replay"]}, "aggregateId": "held-by-replay", "destination": "registry"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (24, '2027-01-04 18:34:54.073768+00', 'operator', 'application-cancel', 'fixture', '{"type": "article.rewarded", "dueAt": "2076-12-22T18:34:54.067236+00:00", "eventId": "03120296-38f1-7480-ac44-3648ba0ebeee", "aggregateId": "retired-scheduled", "destinations": ["loyalty"], "emittedEpoch": 1799087694.067394, "aggregateType": "article"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (23, '2027-01-04 18:34:54.071988+00', 'operator', 'retire', 'fixture', '{"destination": "loyalty"}', 4);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (25, '2027-01-04 18:34:54.149864+00', 'operator', 'pause', 'fixture', '{"destination": "unserved"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (27, '2027-01-04 18:34:55.282079+00', 'operator', 'replay', 'retention hold', '{"aggregateId": "hold-released", "destination": "registry"}', 3);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (28, '2027-01-04 18:34:56.304599+00', 'operator', 'backfill', 'retention hold', '{"hold": {"until": "2027-01-04T19:34:56.305416+00:00", "aggregateTypes": ["held-by-backfill"]}, "types": ["held-by-backfill.changed"], "destination": "mirror"}', 1);
INSERT INTO public.outbox_delivery_relay VALUES (1, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.outbox_destination VALUES ('welcome', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:53.715089+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 3, '2027-01-04 18:34:51.509036+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:53.715089+00', true);
INSERT INTO public.outbox_destination VALUES ('notices', 0, '1970-01-01 00:00:00+00', NULL, '2027-01-04 18:34:50.011956+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:53.715089+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks-fan-out', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 4, '2027-01-04 18:34:51.197504+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:53.715089+00', false);
INSERT INTO public.outbox_destination VALUES ('refunds', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:53.715089+00', false);
INSERT INTO public.outbox_destination VALUES ('other', 1, '2027-01-04 18:34:40.879245+00', 'connection refused', '2027-01-04 18:34:40.325243+00', 'operator', 'fixture', 0, NULL, '2027-01-04 18:34:40.280031+00', '2027-01-04 18:34:40.280031+00', 1, NULL, true, NULL, NULL, '2027-01-04 18:34:43.772413+00', false);
INSERT INTO public.outbox_destination VALUES ('mails', 0, '1970-01-01 00:00:00+00', NULL, '2027-01-04 18:34:50.014204+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:53.715089+00', false);
INSERT INTO public.outbox_destination VALUES ('reports', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, '2027-01-04 18:34:51.580551+00', '2027-01-04 18:34:51.580551+00', 1, NULL, false, NULL, NULL, '2027-01-04 18:34:53.715089+00', false);
INSERT INTO public.outbox_destination VALUES ('open', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:53.715089+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks-unsent', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:53.715089+00', false);
INSERT INTO public.outbox_destination VALUES ('chained', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 2, '2027-01-04 18:34:45.011269+00', '2027-01-04 18:34:43.97862+00', '2027-01-04 18:34:43.97862+00', 1, NULL, false, NULL, NULL, '2027-01-04 18:34:47.131004+00', false);
INSERT INTO public.outbox_destination VALUES ('limited', 0, '2027-01-04 19:34:44.031184+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:47.131004+00', false);
INSERT INTO public.outbox_destination VALUES ('down', 1, '2027-01-04 19:19:42.419236+00', 'connection refused', NULL, NULL, NULL, 0, NULL, '2027-01-04 18:34:44.04442+00', '2027-01-04 18:34:44.04442+00', 1, NULL, true, NULL, NULL, '2027-01-04 18:34:47.131004+00', false);
INSERT INTO public.outbox_destination VALUES ('crashing', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:47.131004+00', false);
INSERT INTO public.outbox_destination VALUES ('later', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:47.131004+00', false);
INSERT INTO public.outbox_destination VALUES ('audited', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, '2027-01-04 18:34:47.436498+00', 0, NULL, false, NULL, NULL, '2027-01-04 18:34:49.954255+00', false);
INSERT INTO public.outbox_destination VALUES ('provider', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:49.954255+00', false);
INSERT INTO public.outbox_destination VALUES ('prices', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:49.954255+00', false);
INSERT INTO public.outbox_destination VALUES ('registry', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 12, '2027-01-04 18:34:56.265375+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:58.749795+00', false);
INSERT INTO public.outbox_destination VALUES ('index', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:54.121554+00', false);
INSERT INTO public.outbox_destination VALUES ('counter', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:54.121554+00', false);
INSERT INTO public.outbox_destination VALUES ('history', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:54.121554+00', false);
INSERT INTO public.outbox_destination VALUES ('loyalty', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:54.121554+00', false);
INSERT INTO public.outbox_destination VALUES ('site', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:54.121554+00', false);
INSERT INTO public.outbox_destination VALUES ('unserved', 0, '1970-01-01 00:00:00+00', NULL, '2027-01-04 18:34:54.149786+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:55.133802+00', false);
INSERT INTO public.outbox_destination VALUES ('memory', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 2, '2027-01-04 18:34:39.898359+00', '2027-01-04 18:34:40.291387+00', '2027-01-04 18:34:40.291387+00', 1, NULL, false, NULL, NULL, NULL, false);
INSERT INTO public.outbox_destination VALUES ('mirror', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-04 18:34:58.749795+00', false);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:60c21ea7-f9b1-49bd-8373-d83b5390eab1', 'endpoint', '60c21ea7-f9b1-49bd-8373-d83b5390eab1', 0, '1970-01-01 00:00:00+00', 'the server responded 500.', '2027-01-04 18:34:47.615991+00', '2027-01-04 18:34:47.615991+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:ddf597c9-6cb9-4cff-a787-32e943594cc4', 'endpoint', 'ddf597c9-6cb9-4cff-a787-32e943594cc4', 0, '1970-01-01 00:00:00+00', 'the server responded 410.', '2027-01-04 18:34:47.62083+00', '2027-01-04 18:34:47.62083+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:2b8cbcb0-b6d4-4a98-9aa3-ea2c10ca96da', 'endpoint', '2b8cbcb0-b6d4-4a98-9aa3-ea2c10ca96da', 0, '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-04 18:34:50.253931+00', 0, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:18a073a0-ace3-4de2-a8db-f6cd1580b541', 'endpoint', '18a073a0-ace3-4de2-a8db-f6cd1580b541', 0, '1970-01-01 00:00:00+00', 'the server responded 400.', '2027-01-04 18:34:50.719801+00', '2027-01-04 18:34:50.719801+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:bafb5420-6fc0-4d2c-9d1d-14b150fbe886', 'endpoint', 'bafb5420-6fc0-4d2c-9d1d-14b150fbe886', 0, '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-04 18:34:50.958102+00', 0, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:a419a131-0692-4250-af48-02b9d1a26f01', 'endpoint', 'a419a131-0692-4250-af48-02b9d1a26f01', 0, '1970-01-01 00:00:00+00', 'the server responded 400.', '2027-01-04 18:34:51.267923+00', '2027-01-04 18:34:51.267923+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:c8898e81-694a-4ee2-aeb3-95ba282d9d90', 'endpoint', 'c8898e81-694a-4ee2-aeb3-95ba282d9d90', 1, '2027-01-04 19:12:55.679419+00', 'the endpoint could not be loaded: none of the "keys" of WebhooksModule opens its secret. Add the key that sealed it, or rotate the secret.', '2027-01-04 18:34:51.60783+00', '2027-01-04 18:34:51.60783+00', 1, -1, true, NULL, NULL);
INSERT INTO public.outbox_event_dedupe VALUES ('\x47a4d1d93c5ec99ee0f90a4ecdb59925c265e6795fcdb2e4528dd2a9117789d0', '{01a2e1fb-7911-7791-8602-d98ec7734913}', '2076-12-22 18:34:43.859237+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x62ff558dfbea0fcbc15d4df50cf8683d7e78a339152b99c9ed6122171cc35367', '{03120296-14d7-7f33-bcba-1809a616826a}', '2076-12-22 18:34:44.824477+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x6419862b645b900b100250005b458af439f1759b6920adbc369d5ad5f88ab1ca', '{}', '2027-01-05 18:34:47.782531+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x554f300d418e8d5cb3cd072fca857384366edfe9d4c0f2ecd8337a31e4262e24', '{}', '2027-01-05 18:34:47.782531+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xe0d23f1cdc491b1bf93bec9ef8f79a6ff478420622fd3c59e04d576ac4b1d6d8', '{01a2e1fb-88d0-7721-8c95-f415cedc5f82}', '2027-02-03 18:34:47.891576+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x64ce5323a569ae3ca2c20724d9eac303c89666ee90db2f70f1b5e7fdcb373406', '{}', '2027-01-05 18:34:52.010932+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x95a5369335a018ed54271dfc26aa71c254a6963069f1906ce1f9623d3f6dacb0', '{}', '2027-01-05 18:34:52.010932+00');
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-67a0-74eb-ba8a-92f5019c9b17', 'order', 'done-delete', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-delete"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-04 18:34:39.402656+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-6929-725e-a0d1-4bd2fd0b3a30', 'order', 'done-keep', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-keep"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-04 18:34:39.787749+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-6a84-76f7-a1c1-a1bc1988cde1', 'order', 'done-archive', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-archive"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-04 18:34:40.134368+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-6b00-73b9-87dc-7b835c5b824d', 'order', 'retrying', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "retrying"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-04 18:34:40.263023+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-6b00-73b9-87dc-7f7cacf30ad8', 'order', 'deferred', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "deferred"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-04 18:34:40.263051+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-6b00-73b9-87dc-80a5821b2523', 'order', 'dead', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "dead"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-04 18:34:40.263056+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-6b04-72b9-a6be-2596522a8d8c', 'order', 'discarded', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "discarded"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-04 18:34:40.263059+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-6b04-72b9-a6be-289e844562a5', 'order', 'redriven', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "redriven"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-04 18:34:40.263062+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-6b05-779f-8aa2-c223c60b5821', 'order', 'dead', 'order.step', '{"note": "Größe 😀", "step": 2, "orderId": "dead"}', '{"tenant": "a"}', 1, 2, '{memory}', '2027-01-04 18:34:40.263064+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-6b0d-707c-ad03-d0886dbd1e3e', 'order', 'unreachable', 'order.noted', '{"note": "Größe 😀", "step": 1, "orderId": "unreachable"}', '{"tenant": "a"}', 1, NULL, '{other}', '2027-01-04 18:34:40.271933+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-6c45-703d-a668-611abe4d119a', 'order', 'leased', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "leased"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-04 18:34:40.58263+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-6c5c-709b-947d-a917f1711262', 'order', 'pending', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "pending"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-04 18:34:40.609553+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-6c5c-709b-947d-aebd9e311a02', 'order', 'pending', 'order.step', '{"note": "Größe 😀", "step": 2, "orderId": "pending"}', '{"tenant": "a"}', 1, 2, '{memory}', '2027-01-04 18:34:40.609612+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-6c5c-709b-947d-b0726d0fefe7', 'order', 'paused', 'order.noted', '{"note": "Größe 😀", "step": 1, "orderId": "paused"}', '{"tenant": "a"}', 1, NULL, '{other}', '2027-01-04 18:34:40.609617+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-78f3-7461-9e3c-ab4cddaa2796', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-04 18:34:43.838504+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-78f6-74da-a4be-76d564d4d225', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 2, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 2, '{chained}', '2027-01-04 18:34:43.838662+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-78f6-74da-a4be-7aa045df5ab3', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 3, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 3, '{chained}', '2027-01-04 18:34:43.838667+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-7907-7718-bf7d-25fe94acb2cd', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-04 18:34:43.850268+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-7907-7718-bf7d-2bed805c2a44', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 2, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 2, '{chained}', '2027-01-04 18:34:43.850289+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-7907-7718-bf7d-2f5a9201f19e', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 3, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 3, '{chained}', '2027-01-04 18:34:43.850294+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-790d-773a-8989-f955af170d2b', 'order', 'released', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "released"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-04 18:34:43.854581+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-790d-773a-8989-fc7dd4322c16', 'order', 'replayed', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "replayed"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-04 18:34:43.854602+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-7911-7791-8602-d98ec7734913', 'order', 'deduplicated', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "deduplicated"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-04 18:34:43.861432+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-79b0-74e7-b856-346293513117', 'order', 'limited', 'order.limited', '{"note": "Größe 😀", "step": 1, "orderId": "limited"}', '{"tenant": "a"}', 1, NULL, '{limited}', '2027-01-04 18:34:44.018807+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-79b1-771e-ba8c-fd322d1f1a26', 'order', 'limited', 'order.limited', '{"note": "Größe 😀", "step": 2, "orderId": "limited"}', '{"tenant": "a"}', 1, NULL, '{limited}', '2027-01-04 18:34:44.018837+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-79b1-771e-ba8d-0011628ea4f5', 'order', 'down', 'order.down', '{"note": "Größe 😀", "step": 1, "orderId": "down"}', '{"tenant": "a"}', 1, NULL, '{down}', '2027-01-04 18:34:44.018842+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-79d5-7718-a5d6-ece57e3106c1', 'order', 'suspect', 'order.crashing', '{"note": "Größe 😀", "step": 1, "orderId": "suspect"}', '{"tenant": "a"}', 1, NULL, '{crashing}', '2027-01-04 18:34:44.054842+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-8634-7495-914d-0aac05601b25', 'order', 'recovered', 'order.audited', '{"id": "recovered"}', '{}', 1, 1, '{audited}', '2027-01-04 18:34:47.232914+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-8652-719d-81ed-165add02293d', 'invoice', 'invoice-rotated', 'invoice.paid', '{"id": "invoice-rotated", "tenant": "rotated"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-04 18:34:47.251928+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-8660-712c-9fc3-33e4b1796572', 'invoice', 'invoice-disabled', 'invoice.paid', '{"id": "invoice-disabled", "tenant": "disabled"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-04 18:34:47.265558+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-8665-7519-a3e7-038b4ab256e5', 'invoice', 'invoice-enabled', 'invoice.paid', '{"id": "invoice-enabled", "tenant": "enabled"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-04 18:34:47.270434+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-866b-77fc-a647-7242414021f1', 'invoice', 'invoice-failing', 'invoice.paid', '{"id": "invoice-failing", "tenant": "failing"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-04 18:34:47.275694+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-8673-71f6-bb50-d7ca1c68b915', 'invoice', 'invoice-gone', 'invoice.paid', '{"id": "invoice-gone", "tenant": "gone"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-04 18:34:47.283739+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-94cc-7795-825a-9a9922526577', 'webhook-endpoint', 'bafb5420-6fc0-4d2c-9d1d-14b150fbe886', 'webhook.endpoint-failing', '{"url": "http://127.0.0.1:43493/mended", "tenant": "mended", "endpointId": "bafb5420-6fc0-4d2c-9d1d-14b150fbe886", "failingSince": "2027-01-04T16:34:50.845Z"}', '{"causation-id": "01a2e1fb-9419-739c-91a2-6a5e223ccd7a", "correlation-id": "bafb5420-6fc0-4d2c-9d1d-14b150fbe886", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2027-01-04 18:34:50.957287+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-8706-703a-8ade-d3ff99906ab2', 'invoice', 'invoice-rotated', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-04T18:34:47.251Z\",\"data\":{\"id\":\"invoice-rotated\",\"note\":\"Größe 😀\"}}", "endpointId": "368bd17a-37ac-45c1-af6d-12ab14288605", "aggregateId": "invoice-rotated"}', '{"causation-id": "01a2e1fb-8652-719d-81ed-165add02293d", "correlation-id": "368bd17a-37ac-45c1-af6d-12ab14288605", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"53082f941a590fd0561ae8ea0aa2e701\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-04 18:34:47.431105+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-8707-7771-8793-72d205548439', 'invoice', 'invoice-disabled', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-04T18:34:47.265Z\",\"data\":{\"id\":\"invoice-disabled\",\"note\":\"Größe 😀\"}}", "endpointId": "accb0489-4289-4f66-8b7c-779250c808cc", "aggregateId": "invoice-disabled"}', '{"causation-id": "01a2e1fb-8660-712c-9fc3-33e4b1796572", "correlation-id": "accb0489-4289-4f66-8b7c-779250c808cc", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"ccdeeaa1e4ecb617df9879a13f27073d\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-04 18:34:47.432819+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-8724-77d8-b299-6a77fdbbea51', 'invoice', 'invoice-gone', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-04T18:34:47.283Z\",\"data\":{\"id\":\"invoice-gone\",\"note\":\"Größe 😀\"}}", "endpointId": "ddf597c9-6cb9-4cff-a787-32e943594cc4", "aggregateId": "invoice-gone"}', '{"causation-id": "01a2e1fb-8673-71f6-bb50-d7ca1c68b915", "correlation-id": "ddf597c9-6cb9-4cff-a787-32e943594cc4", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"60d1db665f68ddb93eb96ddda0fea0eb\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-04 18:34:47.461411+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-8741-76dd-97e6-9965946b9324', 'invoice', 'invoice-enabled', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-04T18:34:47.270Z\",\"data\":{\"id\":\"invoice-enabled\",\"note\":\"Größe 😀\"}}", "endpointId": "aa42f962-f169-4ced-9ee9-9a190073e1be", "aggregateId": "invoice-enabled"}', '{"causation-id": "01a2e1fb-8665-7519-a3e7-038b4ab256e5", "correlation-id": "aa42f962-f169-4ced-9ee9-9a190073e1be", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"8cfd069dd329538820eece973954478b\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-04 18:34:47.490969+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-876c-721b-98ae-c6c5df58f8f8', 'invoice', 'invoice-failing', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-04T18:34:47.275Z\",\"data\":{\"id\":\"invoice-failing\",\"note\":\"Größe 😀\"}}", "endpointId": "60c21ea7-f9b1-49bd-8373-d83b5390eab1", "aggregateId": "invoice-failing"}', '{"causation-id": "01a2e1fb-866b-77fc-a647-7242414021f1", "correlation-id": "60c21ea7-f9b1-49bd-8373-d83b5390eab1", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"36a380590931c17fcdf484669aa91d94\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-04 18:34:47.537478+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-87ba-70bc-b5d9-a92a2baa0f4c', 'webhook-endpoint', 'ddf597c9-6cb9-4cff-a787-32e943594cc4', 'webhook.endpoint-disabled', '{"url": "http://127.0.0.1:40625/gone", "reason": "gone", "tenant": "gone", "endpointId": "ddf597c9-6cb9-4cff-a787-32e943594cc4"}', '{"causation-id": "01a2e1fb-8673-71f6-bb50-d7ca1c68b915", "correlation-id": "ddf597c9-6cb9-4cff-a787-32e943594cc4", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{}', '2027-01-04 18:34:47.611525+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-8860-72d5-9a2d-3ecc24df34f6', 'order', 'erased', 'order.audited', '{"id": "erased", "step": 2}', '{}', 1, 2, '{audited}', '2027-01-04 18:34:47.777332+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-887c-70ae-aa4c-2c78e6390b3d', 'webhook-endpoint', 'aa42f962-f169-4ced-9ee9-9a190073e1be', 'webhook.endpoint-changed', '{"change": "enabled", "endpointId": "aa42f962-f169-4ced-9ee9-9a190073e1be"}', '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-04 18:34:47.805366+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-8885-708f-8c82-642c212ad67d', 'invoice', 'invoice-queued', 'invoice.paid', '{"id": "invoice-queued", "tenant": "rotated"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-04 18:34:47.816701+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-888a-764d-89b4-e49e25b71c7d', 'item', 'priced', 'item.priced', '{"at": "1970-01-01T00:00:00.000Z", "id": "priced", "cents": 12.5}', '{}', 1, NULL, '{prices}', '2027-01-04 18:34:47.831248+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-88d0-7721-8c95-f415cedc5f82', 'inbox.provider', 'large-request', 'inbox.provider.paid', '{"id": "large-request", "type": "paid", "source": "HTTP", "headers": {}, "payload": {"id": "large-request", "data": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"}, "version": 1, "stablePath": ["data"], "stableContent": {"contentDigest": "ea9708af3469073b9e8d5b2e27b863d73eae50b47fe0a3585cc5e1231cf158da"}}', '{}', 1, NULL, '{provider}', '2027-01-04 18:34:47.893144+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-912a-762a-a05f-1e7c1cc0f9b0', 'invoice', 'invoice-logged', 'invoice.paid', '{"id": "invoice-logged", "tenant": "logged"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-04 18:34:50.031023+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-91c1-77fd-8801-7335b694552f', 'invoice', 'invoice-logged', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-04T18:34:50.031Z\",\"data\":{\"id\":\"invoice-logged\"}}", "endpointId": "2b8cbcb0-b6d4-4a98-9aa3-ea2c10ca96da", "aggregateId": "invoice-logged"}', '{"causation-id": "01a2e1fb-912a-762a-a05f-1e7c1cc0f9b0", "correlation-id": "2b8cbcb0-b6d4-4a98-9aa3-ea2c10ca96da", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"621670631ca6274fb0c874a46497da05\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-04 18:34:50.178416+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9318-743e-bad2-ade05c6c4288', 'invoice', 'invoice-reported', 'invoice.paid', '{"id": "invoice-reported", "tenant": "reported"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-04 18:34:50.521091+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9334-720e-89c3-d2325d2a9162', 'invoice', 'invoice-reported', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-04T18:34:50.521Z\",\"data\":{\"id\":\"invoice-reported\"}}", "endpointId": "18a073a0-ace3-4de2-a8db-f6cd1580b541", "aggregateId": "invoice-reported"}', '{"causation-id": "01a2e1fb-9318-743e-bad2-ade05c6c4288", "correlation-id": "18a073a0-ace3-4de2-a8db-f6cd1580b541", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"201de8d8d7b0f5601825adbd14b2d94e\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-04 18:34:50.550603+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-93dd-74a8-ba6c-ae7cfc6b510d', 'webhook-endpoint', '18a073a0-ace3-4de2-a8db-f6cd1580b541', 'webhook.endpoint-failing', '{"url": "http://127.0.0.1:43493/reported", "tenant": "reported", "endpointId": "18a073a0-ace3-4de2-a8db-f6cd1580b541", "failingSince": "2027-01-04T16:34:50.577Z"}', '{"causation-id": "01a2e1fb-9318-743e-bad2-ade05c6c4288", "correlation-id": "18a073a0-ace3-4de2-a8db-f6cd1580b541", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2027-01-04 18:34:50.718484+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9419-739c-91a2-6a5e223ccd7a', 'invoice', 'invoice-mended', 'invoice.paid', '{"id": "invoice-mended", "tenant": "mended"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-04 18:34:50.778218+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-943c-76ae-b9ad-e9b32a82f016', 'invoice', 'invoice-mended', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-04T18:34:50.778Z\",\"data\":{\"id\":\"invoice-mended\"}}", "endpointId": "bafb5420-6fc0-4d2c-9d1d-14b150fbe886", "aggregateId": "invoice-mended"}', '{"causation-id": "01a2e1fb-9419-739c-91a2-6a5e223ccd7a", "correlation-id": "bafb5420-6fc0-4d2c-9d1d-14b150fbe886", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"027088b91571515b889624764f165e89\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-04 18:34:50.812947+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9feb-714d-90bb-d00f2903a78d', 'article', 'overtaken', 'article.moved', '{"id": "overtaken", "to": ["site", "history"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, 2, '{site,history}', '2027-01-04 18:34:53.804581+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9579-763d-9d70-415ecfe5fb15', 'webhook-endpoint', 'bafb5420-6fc0-4d2c-9d1d-14b150fbe886', 'webhook.endpoint-recovered', '{"url": "http://127.0.0.1:43493/mended", "tenant": "mended", "endpointId": "bafb5420-6fc0-4d2c-9d1d-14b150fbe886"}', '{"causation-id": "01a2e1fb-9419-739c-91a2-6a5e223ccd7a", "correlation-id": "bafb5420-6fc0-4d2c-9d1d-14b150fbe886", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2027-01-04 18:34:51.130894+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9594-7734-8c32-31cac67c8f18', 'invoice', 'invoice-resent', 'invoice.paid', '{"id": "invoice-resent", "tenant": "resent"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-04 18:34:51.157333+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-95af-72f6-8d69-3637f5d5f8e5', 'invoice', 'invoice-resent', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-04T18:34:51.157Z\",\"data\":{\"id\":\"invoice-resent\"}}", "endpointId": "12bfa60a-ec06-4582-8925-bf8fab1c60e5", "aggregateId": "invoice-resent"}', '{"causation-id": "01a2e1fb-9594-7734-8c32-31cac67c8f18", "correlation-id": "12bfa60a-ec06-4582-8925-bf8fab1c60e5", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"097e48942510ec11d7c97c136c248f0f\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-04 18:34:51.184806+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-95d9-731e-bad0-f4d2b4893909', 'invoice', 'invoice-unsubscribed', 'invoice.paid', '{"id": "invoice-unsubscribed", "tenant": "unsubscribed"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-04 18:34:51.22651+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9742-74ea-be73-9214d1e2a5f4', 'account', 'caused', 'account.opened', '{"id": "caused"}', '{"causation-id": "01a2e1fb-9689-704c-a43f-7450f637a309", "correlation-id": "01a2e1fb-9689-704c-a43f-7450f637a309", "outbox-sensitive": "[[\"outbox:origin\",\"6f5cee0c82f0c4e18f8055d30033933c\"]]"}', 1, NULL, '{welcome}', '2027-01-04 18:34:51.588639+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-95f0-713a-a4a6-531bc2c4ce22', 'invoice', 'invoice-unsubscribed', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-04T18:34:51.226Z\",\"data\":{\"id\":\"invoice-unsubscribed\"}}", "endpointId": "a419a131-0692-4250-af48-02b9d1a26f01", "aggregateId": "invoice-unsubscribed"}', '{"causation-id": "01a2e1fb-95d9-731e-bad0-f4d2b4893909", "correlation-id": "a419a131-0692-4250-af48-02b9d1a26f01", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"9ad4625f029f88199bc94b9ff0ad4dbd\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-04 18:34:51.249489+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9615-75ae-a0cc-cd0d2c7d6019', 'invoice', 'invoice-skipped', 'invoice.paid', '{"id": "invoice-skipped", "tenant": "skipping"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-04 18:34:51.286163+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9638-72f3-9450-c8d763c1f97d', 'invoice', 'invoice-skipped', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-04T18:34:51.286Z\",\"data\":{\"id\":\"invoice-skipped\"}}", "endpointId": "95dc11d7-fc5e-496c-a38f-211d73ed702d", "aggregateId": "invoice-skipped"}', '{"causation-id": "01a2e1fb-9615-75ae-a0cc-cd0d2c7d6019", "correlation-id": "95dc11d7-fc5e-496c-a38f-211d73ed702d", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"30a38ac5dd77c3783b536457c6e54b0c\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-04 18:34:51.321298+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9654-7749-9b86-1fd8f68cb033', 'invoice', 'invoice-not-skipped', 'invoice.paid', '{"id": "invoice-not-skipped", "tenant": "skipping"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-04 18:34:51.348592+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9674-737e-8eff-5989f1e65711', 'invoice', 'invoice-not-skipped', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-04T18:34:51.348Z\",\"data\":{\"id\":\"invoice-not-skipped\"}}", "endpointId": "95dc11d7-fc5e-496c-a38f-211d73ed702d", "aggregateId": "invoice-not-skipped"}', '{"causation-id": "01a2e1fb-9654-7749-9b86-1fd8f68cb033", "correlation-id": "95dc11d7-fc5e-496c-a38f-211d73ed702d", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"d661352aff0dec6edb600efb9c30c1bc\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-04 18:34:51.381572+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9689-704c-a43f-7450f637a309', 'user', 'cause', 'user.registered', '{"id": "cause"}', '{}', 1, NULL, '{open}', '2027-01-04 18:34:51.401826+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-968b-743b-9e36-444ca4c465da', 'mail', 'untraced', 'mail.requested', '{"id": "untraced"}', '{"causation-id": "foreign", "correlation-id": "foreign", "outbox-sensitive": "[[\"outbox:origin\",\"?\"]]"}', 1, NULL, '{mails}', '2027-01-04 18:34:51.404275+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-968e-778a-ad2e-790daa0f061c', 'report', 'retry-after', 'report.exported', '{"id": "retry-after"}', '{}', 1, NULL, '{reports}', '2027-01-04 18:34:51.406593+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9715-774c-85a7-37b4e543db58', 'invoice', 'invoice-sealed', 'invoice.paid', '{"id": "invoice-sealed", "tenant": "sealed"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-04 18:34:51.54192+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-973d-73c4-9403-962f67c58c58', 'invoice', 'invoice-sealed', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-04T18:34:51.541Z\",\"data\":{\"id\":\"invoice-sealed\"}}", "endpointId": "c8898e81-694a-4ee2-aeb3-95ba282d9d90", "aggregateId": "invoice-sealed"}', '{"causation-id": "01a2e1fb-9715-774c-85a7-37b4e543db58", "correlation-id": "c8898e81-694a-4ee2-aeb3-95ba282d9d90", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"c64d2b8cee232be39a080511a26d72a5\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-04 18:34:51.58317+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9755-720a-ac13-850e4261259a', 'mail', 'caused-twice', 'mail.requested', '{"id": "caused-twice"}', '{"causation-id": "01a2e1fb-9742-74ea-be73-9214d1e2a5f4", "correlation-id": "01a2e1fb-9689-704c-a43f-7450f637a309", "outbox-sensitive": "[[\"outbox:origin\",\"6f5cee0c82f0c4e18f8055d30033933c\",\"ca68d4ee486c5ea82044f83a45848208\"]]"}', 1, NULL, '{mails}', '2027-01-04 18:34:51.606709+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-98f5-720a-9b54-e3ec5c58299f', 'webhook-endpoint', '95dc11d7-fc5e-496c-a38f-211d73ed702d', 'webhook.endpoint-changed', '{"change": "enabled", "sinceMs": 1799087691381, "perSecond": 100, "endpointId": "95dc11d7-fc5e-496c-a38f-211d73ed702d", "discardSkipped": true}', '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-04 18:34:52.022153+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-98fa-7468-9ccd-9b24b0b3aa9b', 'invoice', 'invoice-early', 'invoice.paid', '{"id": "invoice-early", "tenant": "late"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-04 18:34:52.027409+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-98ff-71bc-b209-0f16bd5b2e06', 'refund', 'parsed', 'refund.issued', '{"at": "1970-01-01T00:00:00.000Z", "id": "parsed", "cents": 1250}', '{}', 1, NULL, '{refunds}', '2027-01-04 18:34:52.033354+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9fb6-7548-a3e1-5efddd0b5406', 'article', 'backfilled', 'article.published', '{"id": "backfilled", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-04 18:34:53.756326+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9fc2-72ee-af44-69d20cd0574b', 'article', 'backfill-dead', 'article.published', '{"id": "backfill-dead", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-04 18:34:53.763824+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9fc6-73a9-8741-2ddf4a7b3651', 'article', 'backfill-discarded', 'article.published', '{"id": "backfill-discarded", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-04 18:34:53.767782+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9fc9-74bd-a33f-e4da6483714f', 'article', 'backfill-replayed', 'article.published', '{"id": "backfill-replayed", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-04 18:34:53.769978+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9fcb-76df-8b51-6fdb7854071b', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-04 18:34:53.771956+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9fd0-7479-88af-3728fa394e82', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, 1, '{site}', '2027-01-04 18:34:53.779835+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9fd5-725a-8a15-fce10e1a4f46', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-04 18:34:53.781879+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9fd7-7738-aa88-ec606e818aee', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, 2, '{site}', '2027-01-04 18:34:53.784969+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9fda-750a-9e8b-b40c8c6e30d9', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 3}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-04 18:34:53.787844+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9fdd-7238-90e8-55c68ff2a5a2', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 3}', '{"tenant": "a"}', 1, 3, '{site}', '2027-01-04 18:34:53.790686+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9fe1-7493-bba9-6a0c7fdd073a', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 4}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-04 18:34:53.793788+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9fe6-722d-b29d-470ac81f233b', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 4}', '{"tenant": "a"}', 1, 4, '{site}', '2027-01-04 18:34:53.799413+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9fe9-739b-8832-02e0f43bada5', 'article', 'overtaken', 'article.moved', '{"id": "overtaken", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, 1, '{site}', '2027-01-04 18:34:53.802379+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-9fee-7557-956f-f0093868a45a', 'article', 'retired-dead', 'article.rewarded', '{"id": "retired-dead", "to": ["loyalty"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{loyalty}', '2027-01-04 18:34:53.806714+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-a0ef-70ca-9be7-afd0d75ffef8', 'article', 'retired-pending', 'article.rewarded', '{"id": "retired-pending", "to": ["loyalty"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{loyalty}', '2027-01-04 18:34:54.064506+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-a140-77ff-987a-7f6fc81fedfa', 'article', 'unserved', 'article.rewarded', '{"id": "unserved", "to": ["unserved"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{unserved}', '2027-01-04 18:34:54.145696+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-a542-70bb-be47-7cd2ef479206', 'held-by-replay', 'held-by-replay', 'held-by-replay.changed', '{"id": "held-by-replay"}', '{}', 1, 1, '{registry}', '2027-01-04 18:34:55.176441+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-a544-75e8-b904-af10351bca89', 'held-by-replay', 'held-by-replay', 'held-by-replay.changed', '{"id": "held-by-replay"}', '{}', 1, 2, '{registry}', '2027-01-04 18:34:55.176593+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-a544-75e8-b904-b3ed2ee4f004', 'held-by-replay', 'held-by-replay', 'held-by-replay.changed', '{"id": "held-by-replay"}', '{}', 1, 3, '{registry}', '2027-01-04 18:34:55.176598+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-a54d-76d5-afe9-989184d389cd', 'held-by-backfill', 'held-by-backfill', 'held-by-backfill.changed', '{"id": "held-by-backfill"}', '{}', 1, 1, '{registry}', '2027-01-04 18:34:55.18314+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-a54d-76d5-afe9-9f24f46d43b4', 'held-by-backfill', 'held-by-backfill', 'held-by-backfill.changed', '{"id": "held-by-backfill"}', '{}', 1, 2, '{registry}', '2027-01-04 18:34:55.18316+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-a54d-76d5-afe9-a3b72f73739b', 'held-by-backfill', 'held-by-backfill', 'held-by-backfill.changed', '{"id": "held-by-backfill"}', '{}', 1, 3, '{registry}', '2027-01-04 18:34:55.183164+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-a552-7158-be1d-31273bd1ab57', 'hold-released', 'hold-released', 'hold-released.changed', '{"id": "hold-released"}', '{}', 1, 1, '{registry}', '2027-01-04 18:34:55.187473+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-a552-7158-be1d-35541047da71', 'hold-released', 'hold-released', 'hold-released.changed', '{"id": "hold-released"}', '{}', 1, 2, '{registry}', '2027-01-04 18:34:55.18749+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2e1fb-a552-7158-be1d-39c39f8cbdab', 'hold-released', 'hold-released', 'hold-released.changed', '{"id": "hold-released"}', '{}', 1, 3, '{registry}', '2027-01-04 18:34:55.187494+00', NULL);
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2e1fb-7cca-7e48-bb55-16c601f10eca', '2020-01-01 00:00:00+00', 1, NULL, NULL, 'order', 'overdue', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "overdue"}', 52, '{"tenant": "a"}', 1, 509298847813569136, '{later}', '2027-01-04 18:34:44.813261+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('03120296-14d1-79aa-bf7d-7091a40662bf', '2076-12-22 18:34:44.818818+00', 2, NULL, NULL, 'order', 'future', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "future"}', 51, '{"tenant": "a"}', 1, -2944262585316666550, '{later}', '2027-01-04 18:34:44.818958+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('03120296-14d1-733e-a7de-eb50db849366', '2076-12-22 18:34:44.818818+00', 3, NULL, NULL, 'order', 'future', 'order.later', '{"note": "Größe 😀", "step": 2, "orderId": "future"}', 51, '{"tenant": "a"}', 1, -2944262585316666550, '{later}', '2027-01-04 18:34:44.818986+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('03120296-14d7-7f33-bcba-1809a616826a', '2076-12-22 18:34:44.824477+00', 4, 'payment:1', '\x62ff558dfbea0fcbc15d4df50cf8683d7e78a339152b99c9ed6122171cc35367', 'order', 'cancelable', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "cancelable"}', 55, '{"tenant": "a"}', 1, -976202682046022780, '{later}', '2027-01-04 18:34:44.824657+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2e1fe-479d-7be1-8304-b7ebe2622865', '2027-01-04 18:37:47.807174+00', 5, 'webhook endpoint aa42f962-f169-4ced-9ee9-9a190073e1be enabled', NULL, 'webhook-endpoint', 'aa42f962-f169-4ced-9ee9-9a190073e1be', 'webhook.endpoint-changed', '{"change": "enabled", "endpointId": "aa42f962-f169-4ced-9ee9-9a190073e1be"}', 72, '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-04 18:34:47.807307+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2e1fe-5816-75c9-b096-b773603a69b2', '2027-01-04 18:37:52.024607+00', 6, 'webhook endpoint 95dc11d7-fc5e-496c-a38f-211d73ed702d enabled', NULL, 'webhook-endpoint', '95dc11d7-fc5e-496c-a38f-211d73ed702d', 'webhook.endpoint-changed', '{"change": "enabled", "sinceMs": 1799087691381, "perSecond": 100, "endpointId": "95dc11d7-fc5e-496c-a38f-211d73ed702d", "discardSkipped": true}', 134, '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-04 18:34:52.024766+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('03120296-38f4-7245-a073-796a30ac876d', '2076-12-22 18:34:54.069246+00', 8, NULL, NULL, 'article', 'retired-shared', 'article.rewarded', '{"id": "retired-shared", "to": ["site", "loyalty"], "note": "Größe 😀", "step": 1}', 78, '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-04 18:34:54.069342+00');
INSERT INTO public.outbox_lane VALUES ('other', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 0, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 1, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 2, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 3, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 4, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 5, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 6, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 7, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 8, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 9, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 10, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 11, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 12, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 13, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 14, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 15, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 16, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 17, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 18, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 19, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 20, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 21, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 22, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 23, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 24, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 25, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 26, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 27, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 28, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 29, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 30, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 31, 'shared', '2027-01-04 18:35:39.468501+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('other', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 0, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 1, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 2, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 3, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 4, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 5, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 6, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 7, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 8, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 9, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 10, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 11, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 12, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 13, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 14, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 15, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 16, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 17, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 18, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 19, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 20, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 21, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 22, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 23, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 24, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 25, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 26, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 27, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 28, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 29, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 30, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 31, 'shared', '2027-01-04 18:35:43.947924+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('crashing', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('later', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('limited', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 0, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 1, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 2, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 3, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 4, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 5, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 6, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 7, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 8, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 9, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 10, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 11, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 12, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 13, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 14, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 15, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 16, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 17, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 18, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 19, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 20, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 21, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 22, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 23, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 24, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-unsent', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 25, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 26, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 27, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 28, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 29, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 30, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 31, 'shared', '2027-01-04 18:35:47.416+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('provider', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('customer-webhooks-fan-out', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('notices', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('reports', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('open', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('welcome', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mails', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('refunds', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 0, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 1, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 2, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 3, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 4, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 5, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 6, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 7, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 8, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 9, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 10, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 11, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 12, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 13, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 14, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 15, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 16, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 17, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 18, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 19, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 20, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 21, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 22, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 23, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 24, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 25, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 26, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 27, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 28, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 29, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 30, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 31, 'shared', '2027-01-04 18:35:53.882772+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 0, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 1, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 2, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 3, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 4, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 5, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 6, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 7, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 8, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 9, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 10, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 11, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 12, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 13, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 14, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 15, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 16, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('loyalty', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 17, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 18, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 19, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 20, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 21, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 22, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 23, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 24, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 25, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 26, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 27, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 28, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 29, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 30, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 31, 'shared', '2027-01-04 18:35:53.889527+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 5, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 6, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 7, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 8, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 9, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 10, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 11, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 12, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 13, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 16, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 17, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 18, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 19, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 20, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 21, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 22, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 23, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 25, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 26, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 27, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 28, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 29, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 0, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 1, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 2, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 3, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 4, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 5, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 6, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 7, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 8, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 9, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 10, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 11, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 12, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 13, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 14, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 15, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 16, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 17, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 18, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 19, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 20, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 21, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 22, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 23, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 24, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 25, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 26, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 27, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 28, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 29, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 30, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 31, 'shared', '2027-01-04 18:35:55.242449+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 0, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 1, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 2, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 3, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 4, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 5, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 6, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 7, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 8, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 9, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 10, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 11, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 12, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 13, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 14, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 15, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 16, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 17, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 18, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 19, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 20, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 21, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 22, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 23, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 24, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 25, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 26, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 27, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 28, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 29, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 30, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 31, 'shared', '2027-01-04 18:35:56.326109+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_schema_version VALUES ('inbox', 3, 1, '2027-01-04 18:34:39.137459+00');
INSERT INTO public.outbox_schema_version VALUES ('outbox', 7, 1, '2027-01-04 18:34:39.3322+00');
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e1fb-8706-703a-8ade-d3ff99906ab2', '"public"."outbox_event"', '[{"atMs": 1799087687565, "status": 204, "durationMs": 32}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e1fb-8724-77d8-b299-6a77fdbbea51', '"public"."outbox_event"', '[{"atMs": 1799087687566, "number": 1, "reason": "status", "status": 410, "durationMs": 39}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e1fb-876c-721b-98ae-c6c5df58f8f8', '"public"."outbox_event"', '[{"atMs": 1799087687566, "number": 1, "reason": "status", "status": 500, "durationMs": 40}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e1fb-91c1-77fd-8801-7335b694552f', '"public"."outbox_event"', '[{"atMs": 1799087690215, "number": 1, "reason": "status", "status": 401, "response": "Größe 😀 [masked]", "durationMs": 22}, {"atMs": 1799087690500, "status": 204, "durationMs": 2}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e1fb-9334-720e-89c3-d2325d2a9162', '"public"."outbox_event"', '[{"atMs": 1799087690559, "number": 1, "reason": "status", "status": 400, "durationMs": 1}, {"atMs": 1799087690713, "number": 1, "reason": "status", "status": 400, "durationMs": 1}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e1fb-943c-76ae-b9ad-e9b32a82f016', '"public"."outbox_event"', '[{"atMs": 1799087690831, "number": 1, "reason": "status", "status": 400, "durationMs": 1}, {"atMs": 1799087690948, "number": 1, "reason": "status", "status": 400, "durationMs": 1}, {"atMs": 1799087691125, "status": 204, "durationMs": 1}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e1fb-95af-72f6-8d69-3637f5d5f8e5', '"public"."outbox_event"', '[{"atMs": 1799087691201, "status": 204, "durationMs": 1}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e1fb-973d-73c4-9403-962f67c58c58', '"public"."outbox_event"', '[{"atMs": 1799087691605, "reason": "sender"}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e1fb-95f0-713a-a4a6-531bc2c4ce22', '"public"."outbox_event"', '[{"atMs": 1799087691265, "number": 1, "reason": "status", "status": 400, "durationMs": 1}]', true);
INSERT INTO public.outbox_webhook_endpoint VALUES ('368bd17a-37ac-45c1-af6d-12ab14288605', 'rotated', 'http://127.0.0.1:40625/rotated', '{invoice.paid}', '[{"sealed": "rMSKw1RR5eyalF30.8sr5U5K3ldwUIEScMSyaWf4y3IBsaQkYRMpuw9vhCd7809lNwwQ8156WZ3E2oTElVGg=.O7536Tss8pyERnP66rouyQ=="}, {"sealed": "yiflk9FxIs3iYl2e.fK8Sg2ug17rAXAKvpz5htsZ4AXMIC3uNYd3BWVpStxRAlptOUU6AeUVvRMPRrDROImU=.wBGhA0eLKjlPM5QBLxuazQ==", "expiresAtMs": 3375887687286}]', '2027-01-04 18:34:47.243447+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-04 18:34:47.243264+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('accb0489-4289-4f66-8b7c-779250c808cc', 'disabled', 'http://127.0.0.1:40625/disabled', NULL, '[{"sealed": "TsbmYEaN1l4GETAw.GFnoaZV149uLsGnRMKNmUweXzaQvPtekQLEEXeocCE0XFUShfc3yfpQU8k6r5nKHfwQ=.GfLfjIYGXuvjv0/PZXi7yQ=="}]', '2027-01-04 18:34:47.258536+00', NULL, NULL, '2027-01-04 18:34:47.29122+00', 'manual', NULL, NULL, '2027-01-04 18:34:47.258449+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('ddf597c9-6cb9-4cff-a787-32e943594cc4', 'gone', 'http://127.0.0.1:40625/gone', NULL, '[{"sealed": "0A4WNz8tdyXjsfvN.w7JxjohX9jthNk5x2Ai3aecNM1Ogn+f0HhRnOX2ju9SZubYyMi+LffD8//PcmfTAexo=.UeojFSvk1Cms+L347A3Fbw=="}]', '2027-01-04 18:34:47.281648+00', NULL, NULL, '2027-01-04 18:34:47.609273+00', 'gone', NULL, NULL, '2027-01-04 18:34:47.281579+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('60c21ea7-f9b1-49bd-8373-d83b5390eab1', 'failing', 'http://127.0.0.1:40625/failing', NULL, '[{"sealed": "koggW/PyFa4G/0pl.GsgJ/tShdtPPIreb08O1kd2o9wcME+KNJh/S/JXg1+GftpriabU74FPWf6Id1tX3vY0=.4YXPoA/5EFYer0ecLyQJFQ=="}]', '2027-01-04 18:34:47.273546+00', '2027-01-04 18:34:47.61133+00', '2027-01-04 18:34:47.61133+00', NULL, NULL, NULL, NULL, '2027-01-04 18:34:47.273476+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('aa42f962-f169-4ced-9ee9-9a190073e1be', 'enabled', 'http://127.0.0.1:40625/enabled', NULL, '[{"sealed": "b5gUKlWvWm9mrs9W./XLWaMES4Vvz3+c/oMULZUvTN3Tm2w66YEGqorZb9Ycq2cKa2ycqcfsWw+aH/dGh+xU=.vcBFr1m4JoXQBi5gh6Ufuw=="}]', '2027-01-04 18:34:47.266903+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-04 18:34:47.266829+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('2b8cbcb0-b6d4-4a98-9aa3-ea2c10ca96da', 'logged', 'http://127.0.0.1:43493/logged', NULL, '[{"sealed": "u8c4OR3hbgdUfFR+.H2jzM7MhDkWPxvI3jV7Zd3Sl6kZb82FObpacuP2HWYPq3R96U4pw51vZODHv9z8Bye4=.+G+7p/hq3dA11k8krbPh6g=="}]', '2027-01-04 18:34:50.021009+00', NULL, '2027-01-04 18:34:50.24984+00', NULL, NULL, 'Größe 😀', '{"names": ["x-api-key"], "sealed": "895oRMEHr+GCFW4O.SVXmlGhPcnZ745F73PvKuWfOkbotpbXlqpJHbjwb1wO4Dc8=.Efayw0U1cMIbkJrUYWQG0A=="}', '2027-01-04 18:34:50.020894+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('18a073a0-ace3-4de2-a8db-f6cd1580b541', 'reported', 'http://127.0.0.1:43493/reported', NULL, '[{"sealed": "Oycv+xBMOepZjCT6.V7f1G023W0qECD7YlT8fpfPvZYgKpxkxbaiMpzTKRUNe7c1kwU57KZMItgfbMFZxtZE=.YP1PGece3G4RtRN3kfHHPQ=="}]', '2027-01-04 18:34:50.518196+00', '2027-01-04 16:34:50.577683+00', '2027-01-04 18:34:50.714952+00', NULL, NULL, NULL, NULL, '2027-01-04 18:34:50.517993+00', '2027-01-04 18:34:50.717491+00');
INSERT INTO public.outbox_webhook_endpoint VALUES ('bafb5420-6fc0-4d2c-9d1d-14b150fbe886', 'mended', 'http://127.0.0.1:43493/mended', NULL, '[{"sealed": "LS/ByJu0n7lf8F9Z.8ozixu8Cc5Zp2K40ld/k88EyQPsQCwBqBhHSYk6acvKKAcvG8YqgAIji0U8pnSAV1/w=.qtNOv4YAVx0QGedHGe66Mw=="}]', '2027-01-04 18:34:50.774427+00', NULL, '2027-01-04 18:34:50.950271+00', NULL, NULL, NULL, NULL, '2027-01-04 18:34:50.774325+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('12bfa60a-ec06-4582-8925-bf8fab1c60e5', 'resent', 'http://127.0.0.1:43493/resent', NULL, '[{"sealed": "NpvYZxa49qkIXM+9.9eNylo0IxdSrqZRNudxvGS3KxnC4FgT+ZT1kCqOD3i2d0raFZUhxnQHveXejsPElRDk=.XUGXTy/sy1qSneK2QNavLQ=="}]', '2027-01-04 18:34:51.155241+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-04 18:34:51.155165+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('a419a131-0692-4250-af48-02b9d1a26f01', 'unsubscribed', 'http://127.0.0.1:43493/unsubscribed', '{invoice.voided}', '[{"sealed": "00IBFu6zGb/TCWcE.5TNW7oAWbWzy0uvk1AcHa8Rkb8xWPR0L+h2skX4pjvWDkk3YWMfSgAEX96e49bry4G4=.HmFeyy0TgnSdHMB0oAAzcA=="}]', '2027-01-04 18:34:51.223384+00', '2027-01-04 18:34:51.267187+00', '2027-01-04 18:34:51.267187+00', NULL, NULL, NULL, NULL, '2027-01-04 18:34:51.223264+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('c8898e81-694a-4ee2-aeb3-95ba282d9d90', 'sealed', 'http://127.0.0.1:43493/sealed', NULL, '[{"sealed": "xbTkDZk0nwiRm+bW.QJAAC9fHvKQaFZXm+2bZ9571y6mlqxN8sgl4Ij1xyWmOTmudVoAzz17q62R4nGpLNPE=.e7CdN6mtgzHCWsCj/51tMw=="}]', '2027-01-04 18:34:51.536477+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-04 18:34:51.536357+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('95dc11d7-fc5e-496c-a38f-211d73ed702d', 'skipping', 'http://127.0.0.1:43493/skipping', NULL, '[{"sealed": "+xa0Ccx4V8wIJBM5.iE+aZiCy6HkFdMNkIGw32UtZmZGgdh+4ph4wAjkdM+TrTtH/4hbH37VQ/KklTc3y9Uw=.HprMJuXxE3uoX55bTRN1nA=="}]', '2027-01-04 18:34:51.281141+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-04 18:34:51.281068+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('203cd5a0-7760-4699-b595-a657805aa498', 'late', 'http://127.0.0.1:43493/late', NULL, '[{"sealed": "h260t7+mo7oko1w2.tDEPbHVNqz5wa8VTUO9m6RqDJUGpTAePRKsc5zB+vX/Q/2L4CGiaq+l1KYZwpiXoWuo=.4yOKVJ0qWb4SLPt1AStnow=="}]', '2027-01-04 18:34:52.029039+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-04 18:34:52.028892+00', NULL);
INSERT INTO public.processed_events VALUES ('shipping', 'processed', 'order.placed', '\xdd72bda3798c8bfe267a8df79bef035e7988b960303ff6131f417d74bc9c6bbf', '42', '2027-01-04 18:34:40.329129+00', NULL);
INSERT INTO public.processed_events VALUES ('billing', 'fifth', 'order.step', '\xc65546df09dafe5a239d43e0fd403b54fcae46746ff818f72f73dc5c9f3ffe95', NULL, '2027-01-04 18:34:44.836302+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e1fb-8652-719d-81ed-165add02293d', 'invoice.paid', '\x69b38f4d33cb1d221f29d5212ec6dac884b8fd46eb0ee5c12cbe34a107fa5023', NULL, '2027-01-04 18:34:47.422716+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e1fb-8660-712c-9fc3-33e4b1796572', 'invoice.paid', '\xfe8cafe999b59dcebe6e555fe61917db95de51325f959a1677234f7db43cc87f', NULL, '2027-01-04 18:34:47.423692+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e1fb-8673-71f6-bb50-d7ca1c68b915', 'invoice.paid', '\xe2efd696edfcec2dec718d70f373e1520a5c017102d7dbaa3830b78599cf1cbd', NULL, '2027-01-04 18:34:47.440001+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e1fb-8665-7519-a3e7-038b4ab256e5', 'invoice.paid', '\xfea0a0a4b291fbb89b1db9922ef4babc685a2599b04d09ed6a880159357dd47f', NULL, '2027-01-04 18:34:47.486812+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e1fb-866b-77fc-a647-7242414021f1', 'invoice.paid', '\x9eacafff3c4cce56315c4423d26e245bdf74b3b5479f37cd69b82d5cf7f636d7', NULL, '2027-01-04 18:34:47.529813+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e1fb-912a-762a-a05f-1e7c1cc0f9b0', 'invoice.paid', '\x0756546c0727cdb04e2facfa5b9042a8b187b5bfe8ef0ccb0b97c35f6482321a', NULL, '2027-01-04 18:34:50.16921+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e1fb-9318-743e-bad2-ade05c6c4288', 'invoice.paid', '\x9e7429d08a0d70d117d4bdb0a976d9611ae9afc54af4d484d3813fb77d2c129e', NULL, '2027-01-04 18:34:50.545667+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e1fb-9419-739c-91a2-6a5e223ccd7a', 'invoice.paid', '\x7a0c09feb08177e1e4a34954c91051e37dc9e255236b59b0c519fe2f5e7b7d55', NULL, '2027-01-04 18:34:50.807871+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e1fb-9594-7734-8c32-31cac67c8f18', 'invoice.paid', '\xc974edf3258e082eb52d1625561e7602160736ad7907938397bfe798df03a228', NULL, '2027-01-04 18:34:51.18247+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e1fb-95d9-731e-bad0-f4d2b4893909', 'invoice.paid', '\xc87617fb9ec90dc52f96442f0a230ba4bb7517f495d7e6c929f53355fef87e5a', NULL, '2027-01-04 18:34:51.247331+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e1fb-9615-75ae-a0cc-cd0d2c7d6019', 'invoice.paid', '\xcae0c2eed1ca86822855dc363655c2e8dc6509e1cc1b9ad8b1b23d7006a6b1fd', NULL, '2027-01-04 18:34:51.316655+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e1fb-9654-7749-9b86-1fd8f68cb033', 'invoice.paid', '\xf32dafd260563413fab7a17b1343e4e9fef8e7b920b5ebfd7eba11daab1edf01', NULL, '2027-01-04 18:34:51.374563+00', NULL);
INSERT INTO public.processed_events VALUES ('import', 'foreign', 'user.imported', '\x450e62f7c74f787dab6240759c2d183b563326a662c9b7845fd085f40de84607', NULL, '2027-01-04 18:34:51.403442+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e1fb-9715-774c-85a7-37b4e543db58', 'invoice.paid', '\x2c208a407d10970cb60eb965d1fb7cb8a0caf91e483bf00821090acb58ec7727', NULL, '2027-01-04 18:34:51.575732+00', NULL);
INSERT INTO public.processed_events VALUES ('open', '01a2e1fb-9689-704c-a43f-7450f637a309', 'user.registered', '\x4446dfaa755814dde82c5ce61c8a22132dc26bcf1c1c1138ecb43635d12de01c', NULL, '2027-01-04 18:34:51.582314+00', NULL);
INSERT INTO public.processed_events VALUES ('welcome', '01a2e1fb-9742-74ea-be73-9214d1e2a5f4', 'account.opened', '\xe400d9e525550e792d97a99498b25a0e4db268d4b003512a7021cd1151e2582e', NULL, '2027-01-04 18:34:51.600441+00', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (1, 'shipping', 'failing', 'order.placed', 1, 'the handler failed', '2027-01-04 18:34:40.575162+00', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (2, 'shipping', 'parked', 'order.placed', 1, 'the handler failed', '2027-01-04 18:34:40.576743+00', '2027-01-04 18:34:40.576743+00', 'a queue', '', '{}', '\x7b227370656376657273696f6e223a22312e30222c226964223a227061726b6564222c22736f75726365223a222f6f222c2274797065223a226f726465722e706c61636564222c2264617461223a7b226f726465724964223a2230313938633064652d303030302d373030302d383030302d303030303030303030303031222c22616d6f756e7443656e7473223a3130307d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (3, 'billing', 'deferred', 'order.placed', 0, 'the handler failed', '2027-01-04 18:34:45.0365+00', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (5, 'billing', 'binary', 'order.placed', 1, 'the handler failed', '2027-01-04 18:34:45.042444+00', '2027-01-04 18:34:45.042444+00', 'a queue', 'application/octet-stream', '{"tenant": "Größe"}', '\x00ff', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (6, 'partner', 'uncommitted', 'signed', 1, 'TransactionNotCommittedError [OUTBOX_TRANSACTION_NOT_COMMITTED]: event uncommitted was acknowledged and then rolled back. Redrive it, or send it again. Exclude the route from that middleware, and use "aroundHandler" for its settings.: caused by Error: rolled back', '2027-01-04 18:34:51.718511+00', '2027-01-04 18:34:51.718511+00', 'HTTP route Partner.receive', 'application/json', '{}', '\x7b226576656e74223a7b226964223a22756e636f6d6d6974746564222c22736f75726365223a2248545450222c2274797065223a227369676e6564222c227061796c6f6164223a7b226964223a22756e636f6d6d6974746564222c226e6f7465223a224772c3b6c39f6520f09f9880227d2c2268656164657273223a7b7d2c2276657273696f6e223a317d2c2273657474696e6773223a7b226170702e74656e616e74223a226e6f727468227d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (7, 'ocr', 'with-headers', 'document.scanned', 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2611 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-04 18:34:57.512481+00', '2027-01-04 18:34:57.512481+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/json', '{"cloudEvents_id": "with-headers", "cloudEvents_type": "document.scanned", "cloudEvents_source": "/scanner", "cloudEvents_specversion": "1.0"}', '\x7b2274657874223a224772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f988020227d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (8, 'preview', 'with-headers', 'document.scanned', 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2611 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-04 18:34:57.518938+00', '2027-01-04 18:34:57.518938+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/json', '{"cloudEvents_id": "with-headers", "cloudEvents_type": "document.scanned", "cloudEvents_source": "/scanner", "cloudEvents_specversion": "1.0"}', '\x7b2274657874223a224772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f988020227d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (9, 'ocr', 'sha256:a723d5567f42c2885fcac175096070c73ef15af375a8b31704158a778e6cfbdd', NULL, 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2709 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-04 18:34:57.522823+00', '2027-01-04 18:34:57.522823+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/cloudevents+json', '{}', '\x7b227370656376657273696f6e223a22312e30222c226964223a22776974686f75742d68656164657273222c22736f75726365223a222f7363616e6e6572222c2274797065223a22646f63756d656e742e7363616e6e6564222c2264617461223a7b2274657874223a224772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f988020227d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (10, 'preview', 'sha256:a723d5567f42c2885fcac175096070c73ef15af375a8b31704158a778e6cfbdd', NULL, 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2709 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-04 18:34:57.523035+00', '2027-01-04 18:34:57.523035+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/cloudevents+json', '{}', '\x7b227370656376657273696f6e223a22312e30222c226964223a22776974686f75742d68656164657273222c22736f75726365223a222f7363616e6e6572222c2274797065223a22646f63756d656e742e7363616e6e6564222c2264617461223a7b2274657874223a224772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f988020227d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (11, 'ocr', 'not-json', 'document.scanned', 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2048 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-04 18:34:57.527865+00', '2027-01-04 18:34:57.527865+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/json', '{"cloudEvents_id": "not-json", "cloudEvents_type": "document.scanned", "cloudEvents_source": "/scanner", "cloudEvents_specversion": "1.0"}', '\x00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (12, 'preview', 'not-json', 'document.scanned', 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2048 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-04 18:34:57.528186+00', '2027-01-04 18:34:57.528186+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/json', '{"cloudEvents_id": "not-json", "cloudEvents_type": "document.scanned", "cloudEvents_source": "/scanner", "cloudEvents_specversion": "1.0"}', '\x00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff', NULL);
INSERT INTO public.processed_events_operation OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-04 18:34:45.039937+00', 'operator', 'inbox-discard', 'fixture', '{"consumers": ["billing"], "messageIds": ["discarded"]}', 1);
INSERT INTO public.processed_events_sequence VALUES ('billing', '\xc1646a4dbd4088dd68f49aae5ac4be9797d992e01f69e7fa2b0b6ee7a9e55932', '5');
INSERT INTO public.processed_events_sequence VALUES ('billing', '\xfc3574b9e2be0254507474283fb79426fb3ba4a5403429a1c8a167aaaee5123e', '{"sequence":"5"}');
SELECT pg_catalog.setval('public.outbox_delivery_id_seq', 128, true);
SELECT pg_catalog.setval('public.outbox_delivery_operation_id_seq', 28, true);
SELECT pg_catalog.setval('public.outbox_delivery_relay_mode', 1, false);
SELECT pg_catalog.setval('public.outbox_delivery_token', 256, true);
SELECT pg_catalog.setval('public.outbox_event_scheduled_place_seq', 8, true);
SELECT pg_catalog.setval('public.processed_events_failed_id_seq', 12, true);
SELECT pg_catalog.setval('public.processed_events_operation_id_seq', 1, true);
ALTER TABLE ONLY public.outbox_aggregate
    ADD CONSTRAINT outbox_aggregate_pkey PRIMARY KEY (aggregatetype, aggregateid);
ALTER TABLE ONLY public.outbox_delivery_archive
    ADD CONSTRAINT outbox_delivery_archive_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_delivery_operation
    ADD CONSTRAINT outbox_delivery_operation_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_delivery
    ADD CONSTRAINT outbox_delivery_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_delivery_relay
    ADD CONSTRAINT outbox_delivery_relay_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_destination
    ADD CONSTRAINT outbox_destination_pkey PRIMARY KEY (destination);
ALTER TABLE ONLY public.outbox_destination_receiver
    ADD CONSTRAINT outbox_destination_receiver_pkey PRIMARY KEY (destination, receiver);
ALTER TABLE ONLY public.outbox_event_dedupe
    ADD CONSTRAINT outbox_event_dedupe_pkey PRIMARY KEY (digest);
ALTER TABLE ONLY public.outbox_event
    ADD CONSTRAINT outbox_event_pkey1 PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_event_default
    ADD CONSTRAINT outbox_event_default_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_event_p20270111
    ADD CONSTRAINT outbox_event_p20270111_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_event_legacy
    ADD CONSTRAINT outbox_event_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_event_scheduled
    ADD CONSTRAINT outbox_event_scheduled_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_lane
    ADD CONSTRAINT outbox_lane_pkey PRIMARY KEY (destination, lane);
ALTER TABLE ONLY public.outbox_schema_version
    ADD CONSTRAINT outbox_schema_version_pkey PRIMARY KEY (component);
ALTER TABLE ONLY public.outbox_webhook_attempt
    ADD CONSTRAINT outbox_webhook_attempt_pkey PRIMARY KEY (message_id);
ALTER TABLE ONLY public.outbox_webhook_endpoint
    ADD CONSTRAINT outbox_webhook_endpoint_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox_webhook_endpoint
    ADD CONSTRAINT outbox_webhook_endpoint_tenant_id_key UNIQUE (tenant, id);
ALTER TABLE ONLY public.processed_events_failed
    ADD CONSTRAINT processed_events_failed_consumer_name_message_id_key UNIQUE (consumer_name, message_id);
ALTER TABLE ONLY public.processed_events_failed
    ADD CONSTRAINT processed_events_failed_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.processed_events_operation
    ADD CONSTRAINT processed_events_operation_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.processed_events
    ADD CONSTRAINT processed_events_pkey PRIMARY KEY (consumer_name, event_id);
ALTER TABLE ONLY public.processed_events_sequence
    ADD CONSTRAINT processed_events_sequence_pkey PRIMARY KEY (consumer_name, aggregate_digest);
CREATE INDEX outbox_delivery_archived ON public.outbox_delivery_archive USING btree (event_id, destination);
CREATE INDEX outbox_delivery_by_receiver ON public.outbox_delivery USING btree (destination, is_postponed, receiver, id) WHERE ((status = 0) AND (receiver IS NOT NULL));
CREATE INDEX outbox_delivery_dead ON public.outbox_delivery USING btree (destination, id) WHERE (status = 1);
CREATE UNIQUE INDEX outbox_delivery_event ON public.outbox_delivery USING btree (event_id, destination);
CREATE INDEX outbox_delivery_holding ON public.outbox_delivery USING btree (destination, lane, ordering_key) WHERE holds_key;
CREATE INDEX outbox_delivery_key ON public.outbox_delivery USING btree (destination, ordering_key, id) WHERE ((lane IS NOT NULL) AND ((status = 0) OR holds_key));
CREATE INDEX outbox_delivery_lane ON public.outbox_delivery USING btree (destination, lane, id) WHERE ((status = 0) AND (lane IS NOT NULL));
CREATE INDEX outbox_delivery_op_agg ON public.outbox_delivery_operation USING btree ((
CASE
    WHEN (action = ANY (ARRAY['cancel'::text, 'application-cancel'::text])) THEN (details ->> 'aggregateId'::text)
    ELSE NULL::text
END));
CREATE INDEX outbox_delivery_op_cause ON public.outbox_delivery_operation USING btree ("left"((details ->> 'causation-id'::text), 255));
CREATE INDEX outbox_delivery_op_chain ON public.outbox_delivery_operation USING btree ("left"((details ->> 'correlation-id'::text), 255));
CREATE INDEX outbox_delivery_op_event ON public.outbox_delivery_operation USING btree ((
CASE
    WHEN (action = ANY (ARRAY['cancel'::text, 'application-cancel'::text])) THEN ((details ->> 'eventId'::text))::uuid
    ELSE NULL::uuid
END));
CREATE INDEX outbox_delivery_op_manual ON public.outbox_delivery_operation USING btree (id) WHERE (action <> 'application-cancel'::text);
CREATE INDEX outbox_delivery_op_time ON public.outbox_delivery_operation USING btree (COALESCE(to_timestamp(((details ->> 'emittedEpoch'::text))::double precision), at));
CREATE INDEX outbox_delivery_ready ON public.outbox_delivery USING btree (destination, available_at, id) WHERE ((status = 0) AND (ordering_key IS NOT NULL) AND (NOT is_waiting));
CREATE INDEX outbox_delivery_unordered ON public.outbox_delivery USING btree (destination, available_at, id) WHERE ((status = 0) AND (lane IS NULL));
CREATE INDEX outbox_delivery_waiting ON public.outbox_delivery USING btree (destination, ordering_key) WHERE ((status = 0) AND is_waiting);
CREATE INDEX outbox_event_created_at_idx ON ONLY public.outbox_event USING brin (created_at);
CREATE INDEX outbox_event_created_at ON public.outbox_event_legacy USING brin (created_at);
CREATE INDEX outbox_event_dedupe_expiry ON public.outbox_event_dedupe USING btree (expires_at);
CREATE INDEX outbox_event_default_created_at_idx ON public.outbox_event_default USING brin (created_at);
CREATE INDEX outbox_event_wal_xid_idx ON ONLY public.outbox_event USING brin ((((wal_xid)::text)::bigint)) WITH (autosummarize='on');
CREATE INDEX outbox_event_default_wal_xid_idx ON public.outbox_event_default USING brin ((((wal_xid)::text)::bigint)) WITH (autosummarize='on');
CREATE INDEX outbox_event_p20270111_created_at_idx ON public.outbox_event_p20270111 USING brin (created_at);
CREATE INDEX outbox_event_p20270111_wal_xid_idx ON public.outbox_event_p20270111 USING brin ((((wal_xid)::text)::bigint)) WITH (autosummarize='on');
CREATE INDEX outbox_event_scheduled_due ON public.outbox_event_scheduled USING btree (due_at, place);
CREATE INDEX outbox_event_scheduled_key ON public.outbox_event_scheduled USING btree (cancel_key) WHERE (cancel_key IS NOT NULL);
CREATE INDEX outbox_event_scheduled_ord ON public.outbox_event_scheduled USING btree (ordering_key, due_at, place) WHERE (ordering_key IS NOT NULL);
CREATE INDEX outbox_event_scheduled_to ON public.outbox_event_scheduled USING btree (hash_array_extended(destinations, (0)::bigint));
CREATE INDEX outbox_event_wal_xid ON public.outbox_event_legacy USING brin ((((wal_xid)::text)::bigint)) WITH (autosummarize='on');
CREATE INDEX processed_events_failed_at ON public.processed_events_failed USING btree (failed_at);
CREATE INDEX processed_events_processed_at ON public.processed_events USING btree (processed_at);
ALTER INDEX public.outbox_event_created_at_idx ATTACH PARTITION public.outbox_event_created_at;
ALTER INDEX public.outbox_event_created_at_idx ATTACH PARTITION public.outbox_event_default_created_at_idx;
ALTER INDEX public.outbox_event_pkey1 ATTACH PARTITION public.outbox_event_default_pkey;
ALTER INDEX public.outbox_event_wal_xid_idx ATTACH PARTITION public.outbox_event_default_wal_xid_idx;
ALTER INDEX public.outbox_event_created_at_idx ATTACH PARTITION public.outbox_event_p20270111_created_at_idx;
ALTER INDEX public.outbox_event_pkey1 ATTACH PARTITION public.outbox_event_p20270111_pkey;
ALTER INDEX public.outbox_event_wal_xid_idx ATTACH PARTITION public.outbox_event_p20270111_wal_xid_idx;
ALTER INDEX public.outbox_event_pkey1 ATTACH PARTITION public.outbox_event_pkey;
ALTER INDEX public.outbox_event_wal_xid_idx ATTACH PARTITION public.outbox_event_wal_xid;
CREATE TRIGGER remove_erased AFTER UPDATE OF lease_until ON public.outbox_delivery FOR EACH ROW WHEN ((old.is_erased AND ((new.lease_until IS NULL) OR (new.lease_version <> old.lease_version)))) EXECUTE FUNCTION public.outbox_delivery_remove();
CREATE TRIGGER resume_after_delete AFTER DELETE ON public.outbox_delivery FOR EACH ROW WHEN ((old.has_waiters AND ((old.status = 0) OR old.holds_key))) EXECUTE FUNCTION public.outbox_delivery_resume();
CREATE TRIGGER resume_after_update AFTER UPDATE OF status, holds_key ON public.outbox_delivery FOR EACH ROW WHEN (
        CASE
            WHEN (new.status = 0) THEN (new.is_waiting AND (old.status <> 0))
            ELSE (old.has_waiters AND (NOT new.holds_key))
        END) EXECUTE FUNCTION public.outbox_delivery_resume();
GRANT SELECT ON SEQUENCE public.outbox_delivery_relay_mode TO PUBLIC;
