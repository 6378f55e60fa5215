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
);
CREATE TABLE public.outbox_event_legacy (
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
);
CREATE TABLE public.outbox_event_p20270105 (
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
ALTER TABLE ONLY public.outbox_event ATTACH PARTITION public.outbox_event_legacy FOR VALUES FROM (MINVALUE) TO ('01a2e325-4400-0000-0000-000000000000');
ALTER TABLE ONLY public.outbox_event ATTACH PARTITION public.outbox_event_p20270105 FOR VALUES FROM ('01a2e325-4400-0000-0000-000000000000') TO ('01a2e84b-a000-0000-0000-000000000000');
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
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (4, '01a2c293-d14d-757f-95f1-d97ce1fece99', 'memory', -8585345737115112284, 4, 0, true, 53, 1, 0, '2026-12-29 16:15:31.602178+00', NULL, NULL, 18713289, 'responded 500', '2026-12-29 16:13:17.011134+00', NULL, '[{"at": "2026-12-29T16:13:17.178395+00:00", "error": "responded 500", "attempt": 1}]', false, false, 0, false, '2026-12-29 16:13:17.178123+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (9, '01a2c293-d14e-74cd-ba97-96007293e266', 'memory', 3531214584680711034, 26, 0, false, 49, 0, 0, '2026-12-29 16:13:17.011267+00', NULL, NULL, 18713289, NULL, '2026-12-29 16:13:17.011267+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (2, '01a2c293-ccdb-72e8-8627-77940d1748f4', 'memory', 3198945319346908254, 30, 2, false, 54, 1, 0, '2026-12-29 16:13:15.882118+00', NULL, NULL, 8481964, NULL, '2026-12-29 16:13:15.882118+00', '2026-12-29 16:13:16.289512+00', NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (6, '01a2c293-d14d-757f-95f1-e27e56fc97af', 'memory', 3531214584680711034, 26, 1, true, 49, 1, 0, '2026-12-29 16:13:17.011227+00', NULL, NULL, 18713289, 'responded 422', '2026-12-29 16:13:17.011227+00', NULL, '[{"at": "2026-12-29T16:13:17.10067+00:00", "error": "responded 422", "attempt": 1}]', false, true, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (8, '01a2c293-d14e-74cd-ba97-935dd8365900', 'memory', 3138784988434991054, 14, 0, true, 53, 0, 3, '2026-12-29 16:13:17.710717+00', NULL, NULL, 18713289, 'responded 422', '2026-12-29 16:13:17.011258+00', NULL, '[{"at": "2026-12-29T16:13:17.100871+00:00", "error": "responded 422", "attempt": 1}, {"at": "2026-12-29T16:13:17.710718+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, '2026-12-29 16:13:17.710732+00', NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (12, '01a2c293-d424-715c-ab8c-a9dab4537e81', 'memory', -2646137609640480637, 3, 0, false, 52, 0, 0, '2026-12-29 16:13:17.745378+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:17.745378+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (13, '01a2c293-d424-715c-ab8c-aede969c70c4', 'memory', -2646137609640480637, 3, 0, false, 52, 0, 0, '2026-12-29 16:13:17.745483+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:17.745483+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (14, '01a2c293-d425-7433-a11d-8237aa5cd14d', 'other', NULL, NULL, 0, false, 51, 0, 0, '2026-12-29 16:13:17.745493+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:17.745493+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (10, '01a2c293-d15d-721c-8fb8-33147adc80f0', 'other', NULL, NULL, 0, false, 56, 0, 0, '2026-12-29 16:13:17.640074+00', NULL, NULL, 17487236, 'destination unreachable: connection refused', '2026-12-29 16:13:17.022997+00', NULL, NULL, false, false, 0, false, '2026-12-29 16:13:17.086545+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (5, '01a2c293-d14d-757f-95f1-dfe3e9421379', 'memory', 6039738314966916317, 29, 0, true, 53, 0, 0, '2026-12-29 17:13:17.100264+00', NULL, NULL, 18713289, 'deferred: not yet', '2026-12-29 16:13:17.011216+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (11, '01a2c293-d3dd-719b-a2de-e7aaf239661b', 'memory', 4794054482570354649, 25, 0, false, 51, 1, 0, '2026-12-29 16:13:17.662748+00', 'fixture', '2026-12-29 16:13:47.699928+00', 23058454, NULL, '2026-12-29 16:13:17.662748+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (16, '01a2c293-e47a-7410-bbcd-b218763862b4', 'chained', 2598036521121182813, 29, 0, false, 60, 0, 0, '2026-12-29 16:13:21.922977+00', NULL, NULL, 29090415, NULL, '2026-12-29 16:13:21.922977+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (17, '01a2c293-e47b-73a8-a9c1-13669c46cce4', 'chained', 2598036521121182813, 29, 0, false, 60, 0, 0, '2026-12-29 16:13:21.922986+00', NULL, NULL, 29090415, NULL, '2026-12-29 16:13:21.922986+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (19, '01a2c293-e491-772b-a323-68ccc28afe7c', 'chained', 3912047141850050093, 13, 0, false, 56, 0, 0, '2026-12-29 16:13:21.939459+00', NULL, NULL, 29090415, NULL, '2026-12-29 16:13:21.939459+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (20, '01a2c293-e491-772b-a323-6db492be1b1a', 'chained', 3912047141850050093, 13, 0, false, 56, 0, 0, '2026-12-29 16:13:21.939468+00', NULL, NULL, 29090415, NULL, '2026-12-29 16:13:21.939468+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (15, '01a2c293-e479-7075-9e8a-b84bcc035e52', 'chained', 2598036521121182813, 29, 0, true, 60, 1, 0, '2026-12-29 17:13:08.356546+00', NULL, NULL, 29090415, 'responded 500', '2026-12-29 16:13:21.922897+00', NULL, '[{"at": "2026-12-29T16:13:22.168245+00:00", "error": "responded 500", "attempt": 1}]', false, true, 0, false, '2026-12-29 16:13:22.162365+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (18, '01a2c293-e491-772b-a323-647fc6bb660d', 'chained', 3912047141850050093, 13, 1, true, 56, 1, 0, '2026-12-29 16:13:21.9394+00', NULL, NULL, 29090415, 'responded 422', '2026-12-29 16:13:21.9394+00', NULL, '[{"at": "2026-12-29T16:13:22.168405+00:00", "error": "responded 422", "attempt": 1}]', false, true, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (21, '01a2c293-e49b-77e9-af32-922a11346621', 'chained', 7663906213480179022, 14, 1, false, 53, 1, 0, '2026-12-29 16:13:21.954325+00', NULL, NULL, 29090415, 'responded 422', '2026-12-29 16:13:21.954325+00', NULL, '[{"at": "2026-12-29T16:13:22.168463+00:00", "error": "responded 422", "attempt": 1}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (25, '01a2c293-e5a9-73a0-a9d0-42a666e156d8', 'limited', NULL, NULL, 0, false, 52, 0, 0, '2026-12-29 16:13:22.222654+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:22.222654+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (26, '01a2c293-e5aa-711d-8b30-0ca742622e08', 'down', NULL, NULL, 0, false, 49, 0, 0, '2026-12-29 16:59:39.830315+00', NULL, NULL, 33600755, 'destination unreachable: connection refused', '2026-12-29 16:13:22.222666+00', NULL, NULL, false, false, 0, false, '2026-12-29 16:13:22.323177+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (27, '01a2c293-e61f-7022-8962-9eb4250db914', 'crashing', NULL, NULL, 0, false, 52, 3, 0, '2026-12-29 16:13:22.337339+00', 'fixture', '2026-12-29 16:13:53.494068+00', 52225248, NULL, '2026-12-29 16:13:22.337339+00', NULL, '[{"at": "2026-12-29T16:13:23.043184+00:00", "error": "the lease of the last attempt ended without an outcome (process died or hung)", "attempt": 1}, {"at": "2026-12-29T16:13:23.506352+00:00", "error": "the lease of the last attempt ended without an outcome (process died or hung)", "attempt": 2}]', false, false, 2, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (28, '01a2c293-e49b-77e9-af32-97cd3dd3eae8', 'chained', -7196170306861064110, 18, 0, false, 58, 0, 5, '2026-12-29 16:13:23.522682+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:23.522682+00', NULL, '[{"at": "2026-12-29T16:13:23.522668+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (35, '01a2c294-0255-7512-bc34-1784eaaa3558', 'customer-webhooks', NULL, NULL, 1, false, 231, 1, 0, '2026-12-29 16:13:29.564988+00', NULL, NULL, 64607257, 'endpoint 603c5027-8a24-4284-8b02-0c62f9d28e97: the endpoint is disabled.', '2026-12-29 16:13:29.564988+00', NULL, '[{"at": "2026-12-29T16:13:29.699805+00:00", "error": "endpoint 603c5027-8a24-4284-8b02-0c62f9d28e97: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, '603c5027-8a24-4284-8b02-0c62f9d28e97', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (37, '01a2c294-025f-776e-bef4-d5667575b8f4', 'customer-webhooks', NULL, NULL, 1, false, 229, 1, 0, '2026-12-29 16:13:29.57326+00', NULL, NULL, 64607257, 'endpoint 03fa319a-6be1-46fc-882b-d818191218f1: the endpoint is disabled.', '2026-12-29 16:13:29.57326+00', NULL, '[{"at": "2026-12-29T16:13:29.699963+00:00", "error": "endpoint 03fa319a-6be1-46fc-882b-d818191218f1: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, '03fa319a-6be1-46fc-882b-d818191218f1', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (38, '01a2c294-026f-7708-bc2a-f98e200a194a', 'customer-webhooks', NULL, NULL, 0, false, 229, 1, 0, '2026-12-29 17:13:29.851393+00', NULL, NULL, 64607257, 'endpoint 004dad90-809d-4404-b8e5-d6e69e0f1aa5: the server responded 500.', '2026-12-29 16:13:29.591912+00', NULL, '[{"at": "2026-12-29T16:13:29.851394+00:00", "error": "endpoint 004dad90-809d-4404-b8e5-d6e69e0f1aa5: the server responded 500.", "attempt": 1}]', false, false, 0, false, '2026-12-29 16:13:29.850068+00', NULL, '004dad90-809d-4404-b8e5-d6e69e0f1aa5', 'endpoint:004dad90-809d-4404-b8e5-d6e69e0f1aa5', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (39, '01a2c294-029f-7210-8e4b-23bc5db51b66', 'customer-webhooks', NULL, NULL, 0, false, 223, 1, 0, '2026-12-29 17:13:29.871514+00', NULL, NULL, 64607257, 'endpoint 54638d39-45c1-4de3-94c8-4e6b469e320f: the server responded 410.', '2026-12-29 16:13:29.636126+00', NULL, '[{"at": "2026-12-29T16:13:29.871515+00:00", "error": "endpoint 54638d39-45c1-4de3-94c8-4e6b469e320f: the server responded 410.", "attempt": 1}]', false, false, 0, false, '2026-12-29 16:13:29.868553+00', NULL, '54638d39-45c1-4de3-94c8-4e6b469e320f', 'endpoint:54638d39-45c1-4de3-94c8-4e6b469e320f', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (40, '01a2c294-04e0-70e5-bf10-8d07bbb22e4e', 'audited', -9210661910680325884, 4, 0, false, 24, 1, 0, '2026-12-29 16:13:30.217143+00', 'fixture', '2026-12-29 16:14:00.291492+00', 84574560, NULL, '2026-12-29 16:13:30.217143+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, true);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (41, '01a2c294-05c3-7765-8daa-394fe842917c', 'audited', -9210661910680325884, 4, 0, false, 24, 0, 0, '2026-12-29 16:13:30.441018+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:30.441019+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (42, '01a2c294-05f8-7072-9997-2406f9a7de7a', 'customer-webhooks-unsent', NULL, NULL, 0, false, 72, 0, 0, '2026-12-29 16:13:30.490949+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:30.490949+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (43, '01a2c294-0618-778d-99d3-c2252f6ec6ee', 'customer-webhooks-fan-out', NULL, NULL, 0, false, 42, 0, 0, '2026-12-29 16:13:30.521538+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:30.521538+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (44, '01a2c294-0622-7225-8b93-3d2e863ecf37', 'prices', NULL, NULL, 0, false, 60, 0, 0, '2026-12-29 16:13:30.552852+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:30.552852+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (45, '01a2c294-069b-75cd-8360-67e206b5bb31', 'provider', NULL, NULL, 0, false, 16643, 0, 0, '2026-12-29 16:13:30.661475+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:30.661475+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (50, '01a2c294-243a-700c-9a13-eaae0195c9fb', 'notices', NULL, NULL, 0, false, 155, 0, 0, '2026-12-29 16:13:38.235171+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:38.235171+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (49, '01a2c294-2280-72fd-9ed4-7bafe215d0df', 'customer-webhooks', NULL, NULL, 1, false, 205, 1, 10, '2026-12-29 16:13:38.165833+00', NULL, NULL, 127698200, 'endpoint 894d04cf-576a-4448-b793-fe9fdb2a7c8f: retries exhausted after 1: the server responded 400.', '2026-12-29 16:13:37.793258+00', NULL, '[{"at": "2026-12-29T16:13:37.879313+00:00", "error": "endpoint 894d04cf-576a-4448-b793-fe9fdb2a7c8f: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2026-12-29T16:13:38.165834+00:00", "redrivenBy": "WebhooksModule"}, {"at": "2026-12-29T16:13:38.262358+00:00", "error": "endpoint 894d04cf-576a-4448-b793-fe9fdb2a7c8f: retries exhausted after 1: the server responded 400.", "attempt": 1}]', false, false, 0, false, NULL, '2026-12-29 16:13:38.165843+00', '894d04cf-576a-4448-b793-fe9fdb2a7c8f', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (53, '01a2c294-26c5-730e-be72-cfe7e744ae96', 'notices', NULL, NULL, 0, false, 151, 0, 0, '2026-12-29 16:13:38.888178+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:38.888178+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (54, '01a2c294-285b-75fc-94a9-6dad6d0462c9', 'notices', NULL, NULL, 0, false, 109, 0, 0, '2026-12-29 16:13:39.292104+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:39.292104+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (60, '01a2c294-2a48-7553-96e9-e9ea47e7303c', 'customer-webhooks', NULL, NULL, 1, false, 203, 1, 0, '2026-12-29 16:13:39.78601+00', NULL, NULL, 211179233, 'endpoint af558f9c-0044-497b-8864-52345a9f928c: the endpoint is disabled.', '2026-12-29 16:13:39.78601+00', NULL, '[{"at": "2026-12-29T16:13:39.83021+00:00", "error": "endpoint af558f9c-0044-497b-8864-52345a9f928c: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'af558f9c-0044-497b-8864-52345a9f928c', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (58, '01a2c294-2983-7229-ae1d-89a84a216db9', 'customer-webhooks', NULL, NULL, 0, false, 213, 0, 14, '2026-12-29 16:13:41.214026+00', NULL, NULL, 200139376, 'endpoint 1a139b50-16e4-43f7-a686-145f75c5818d: retries exhausted after 1: the server responded 400.', '2026-12-29 16:13:39.587697+00', NULL, '[{"at": "2026-12-29T16:13:39.653698+00:00", "error": "endpoint 1a139b50-16e4-43f7-a686-145f75c5818d: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2026-12-29T16:13:41.214027+00:00", "redrivenBy": "WebhooksModule"}]', false, false, 0, false, NULL, '2026-12-29 16:13:41.214037+00', '1a139b50-16e4-43f7-a686-145f75c5818d', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (62, '01a2c294-2b08-755e-ae49-94af6e15f881', 'customer-webhooks', NULL, NULL, 1, false, 211, 1, 0, '2026-12-29 16:13:39.977051+00', NULL, NULL, 222821104, 'endpoint af558f9c-0044-497b-8864-52345a9f928c: the endpoint is disabled.', '2026-12-29 16:13:39.977051+00', NULL, '[{"at": "2026-12-29T16:13:40.041899+00:00", "error": "endpoint af558f9c-0044-497b-8864-52345a9f928c: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'af558f9c-0044-497b-8864-52345a9f928c', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (64, '01a2c294-2b70-7260-ad0e-0431589b32bf', 'mails', NULL, NULL, 0, false, 17, 0, 0, '2026-12-29 16:13:40.082015+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:40.082016+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (65, '01a2c294-2b75-753f-acbe-de985bf02ea5', 'reports', NULL, NULL, 0, false, 20, 1, 0, '2026-12-29 17:13:40.392921+00', NULL, NULL, 228534757, 'responded 502', '2026-12-29 16:13:40.085762+00', NULL, '[{"at": "2026-12-29T16:13:40.392922+00:00", "error": "responded 502", "attempt": 1, "retryAfterMs": 3600000}]', false, false, 0, false, '2026-12-29 16:13:40.392632+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (67, '01a2c294-2c9d-757f-945f-8970d0e2902e', 'customer-webhooks', NULL, NULL, 0, false, 201, 0, 0, '2026-12-29 16:50:45.885497+00', NULL, NULL, 236128667, 'endpoint 25952ef8-62c3-441f-90ea-07de638c27a7: the endpoint could not be loaded: none of the "keys" of WebhooksModule opens its secret. Add the key that sealed it, or rotate the secret.', '2026-12-29 16:13:40.38198+00', NULL, NULL, false, false, 0, false, '2026-12-29 16:13:40.464182+00', NULL, '25952ef8-62c3-441f-90ea-07de638c27a7', 'endpoint:25952ef8-62c3-441f-90ea-07de638c27a7', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (69, '01a2c294-2cc9-747d-8e92-bd43e83b7972', 'mails', NULL, NULL, 0, false, 21, 0, 0, '2026-12-29 16:13:40.432884+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:40.432884+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (70, '01a2c294-28ef-7098-bc79-1260048111c4', 'customer-webhooks', NULL, NULL, 0, false, 206, 0, 13, '2026-12-29 16:13:41.06222+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:41.062221+00', NULL, '[{"at": "2026-12-29T16:13:41.062205+00:00", "redrivenBy": "WebhooksModule"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (71, '01a2c294-30e8-703c-98be-de53ef49f51a', 'customer-webhooks-unsent', NULL, NULL, 0, false, 134, 0, 0, '2026-12-29 16:13:41.480951+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:41.480951+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (72, '01a2c294-30f5-74cf-a7c2-da8d4fe155ba', 'customer-webhooks-fan-out', NULL, NULL, 0, false, 38, 0, 0, '2026-12-29 16:13:41.49564+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:41.49564+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (73, '01a2c294-310c-73de-9b03-ef0d1504ea82', 'refunds', NULL, NULL, 0, false, 60, 0, 0, '2026-12-29 16:13:41.518982+00', NULL, NULL, 0, NULL, '2026-12-29 16:13:41.518982+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery_archive VALUES (3, '01a2c293-d076-768c-b117-31ca7680ee61', 'memory', 1, '2026-12-29 16:13:16.94574+00', 'delivered', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (7, '01a2c293-d14e-74cd-ba97-8d891e3a698d', 'memory', 1, '2026-12-29 16:13:17.224536+00', 'discarded', '[{"at": "2026-12-29T16:13:17.100834+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (29, '01a2c294-001a-705b-8887-88929c86535d', 'audited', 2, '2026-12-29 16:13:30.015828+00', 'delivered', '[{"at": "2026-12-29T16:13:29.596184+00:00", "error": "responded 502", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (47, '01a2c294-1eba-7619-b4bb-99262fcadaee', 'customer-webhooks', 1, '2026-12-29 16:13:37.616483+00', 'delivered', '[{"at": "2026-12-29T16:13:37.022767+00:00", "error": "endpoint 9a53d43b-34a3-402f-ad3c-a482f3d27607: retries exhausted after 1: the server responded 401.", "attempt": 1}, {"at": "2026-12-29T16:13:37.406854+00:00", "redrivenBy": "WebhooksModule"}]');
INSERT INTO public.outbox_delivery_archive VALUES (52, '01a2c294-2553-75bc-8327-2ca24cb1594e', 'customer-webhooks', 1, '2026-12-29 16:13:39.302267+00', 'delivered', '[{"at": "2026-12-29T16:13:38.577939+00:00", "error": "endpoint fc958324-b069-4dc8-b7f7-145a9a1c59cd: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2026-12-29T16:13:38.821433+00:00", "redrivenBy": "WebhooksModule"}, {"at": "2026-12-29T16:13:38.899971+00:00", "error": "endpoint fc958324-b069-4dc8-b7f7-145a9a1c59cd: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2026-12-29T16:13:39.163342+00:00", "redrivenBy": "WebhooksModule"}]');
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (1, '2026-12-29 16:13:17.223975+00', 'operator', 'discard', 'fixture', '{"aggregateId": "discarded"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (2, '2026-12-29 16:13:17.234605+00', 'operator', 'pause', 'fixture', '{"destination": "other"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (3, '2026-12-29 16:13:17.714528+00', 'operator', 'redrive', 'fixture', '{"aggregateId": "redriven"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (4, '2026-12-29 16:13:22.213337+00', 'operator', 'release', 'fixture', '{"aggregateId": "released"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (5, '2026-12-29 16:13:23.513698+00', 'operator', 'replay', 'fixture', '{"aggregateId": "replayed"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (6, '2026-12-29 16:13:30.426153+00', 'operator', 'erase', 'fixture', '{"events": 1, "inFlight": 1, "scheduled": 0, "undelivered": 1, "aggregateType": "order"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (7, '2026-12-29 16:13:36.492924+00', 'operator', 'pause', 'fixture', '{"destination": "notices"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (8, '2026-12-29 16:13:36.497483+00', 'operator', 'pause', 'fixture', '{"destination": "mails"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (9, '2026-12-29 16:13:37.406989+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["47"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (10, '2026-12-29 16:13:38.16593+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["49"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (11, '2026-12-29 16:13:38.821597+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["52"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (12, '2026-12-29 16:13:39.163436+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["52"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (13, '2026-12-29 16:13:41.054654+00', 'WebhooksModule', 'replay', 'the customer requested a retry', '{"eventIds": ["01a2c294-28ef-7098-bc79-1260048111c4"], "destination": "customer-webhooks"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (14, '2026-12-29 16:13:41.214148+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["58"]}', 1);
INSERT INTO public.outbox_delivery_relay VALUES (1, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.outbox_destination VALUES ('notices', 0, '1970-01-01 00:00:00+00', NULL, '2026-12-29 16:13:36.492836+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-29 16:13:45.836358+00', false);
INSERT INTO public.outbox_destination VALUES ('other', 1, '2026-12-29 16:13:17.598849+00', 'connection refused', '2026-12-29 16:13:17.234525+00', 'operator', 'fixture', 0, NULL, '2026-12-29 16:13:17.049543+00', '2026-12-29 16:13:17.049543+00', 1, NULL, true, NULL, NULL, '2026-12-29 16:13:21.841892+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 3, '2026-12-29 16:13:40.306414+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-29 16:13:45.836358+00', true);
INSERT INTO public.outbox_destination VALUES ('refunds', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-29 16:13:45.836358+00', false);
INSERT INTO public.outbox_destination VALUES ('mails', 0, '1970-01-01 00:00:00+00', NULL, '2026-12-29 16:13:36.497425+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-29 16:13:45.836358+00', false);
INSERT INTO public.outbox_destination VALUES ('memory', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 2, '2026-12-29 16:13:16.3847+00', '2026-12-29 16:13:17.073176+00', '2026-12-29 16:13:17.073176+00', 1, NULL, false, NULL, NULL, NULL, false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks-fan-out', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 13, '2026-12-29 16:13:40.627418+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-29 16:13:45.836358+00', false);
INSERT INTO public.outbox_destination VALUES ('reports', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, '2026-12-29 16:13:40.379952+00', '2026-12-29 16:13:40.379952+00', 1, NULL, false, NULL, NULL, '2026-12-29 16:13:45.836358+00', false);
INSERT INTO public.outbox_destination VALUES ('limited', 0, '2026-12-29 17:13:22.289921+00', NULL, NULL, NULL, NULL, 1, '2026-12-29 16:13:23.326926+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-29 16:13:28.824657+00', false);
INSERT INTO public.outbox_destination VALUES ('chained', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 2, '2026-12-29 16:13:23.201715+00', '2026-12-29 16:13:22.156549+00', '2026-12-29 16:13:22.156549+00', 1, NULL, false, NULL, NULL, '2026-12-29 16:13:28.824657+00', false);
INSERT INTO public.outbox_destination VALUES ('down', 1, '2026-12-29 16:59:39.825131+00', 'connection refused', NULL, NULL, NULL, 0, NULL, '2026-12-29 16:13:22.291927+00', '2026-12-29 16:13:22.291927+00', 1, NULL, true, NULL, NULL, '2026-12-29 16:13:28.824657+00', false);
INSERT INTO public.outbox_destination VALUES ('crashing', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-29 16:13:28.824657+00', false);
INSERT INTO public.outbox_destination VALUES ('later', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-29 16:13:28.824657+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks-unsent', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-29 16:13:45.836358+00', false);
INSERT INTO public.outbox_destination VALUES ('audited', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, '2026-12-29 16:13:29.565353+00', 0, NULL, false, NULL, NULL, '2026-12-29 16:13:36.414368+00', false);
INSERT INTO public.outbox_destination VALUES ('provider', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-29 16:13:36.414368+00', false);
INSERT INTO public.outbox_destination VALUES ('prices', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-29 16:13:36.414368+00', false);
INSERT INTO public.outbox_destination VALUES ('open', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 1, '2026-12-29 16:13:41.40756+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-29 16:13:45.836358+00', false);
INSERT INTO public.outbox_destination VALUES ('welcome', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 1, '2026-12-29 16:13:41.458713+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-29 16:13:45.836358+00', false);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:004dad90-809d-4404-b8e5-d6e69e0f1aa5', 'endpoint', '004dad90-809d-4404-b8e5-d6e69e0f1aa5', 0, '1970-01-01 00:00:00+00', 'the server responded 500.', '2026-12-29 16:13:29.783944+00', '2026-12-29 16:13:29.783944+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:54638d39-45c1-4de3-94c8-4e6b469e320f', 'endpoint', '54638d39-45c1-4de3-94c8-4e6b469e320f', 0, '1970-01-01 00:00:00+00', 'the server responded 410.', '2026-12-29 16:13:29.85818+00', '2026-12-29 16:13:29.85818+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:9a53d43b-34a3-402f-ad3c-a482f3d27607', 'endpoint', '9a53d43b-34a3-402f-ad3c-a482f3d27607', 0, '1970-01-01 00:00:00+00', NULL, NULL, '2026-12-29 16:13:37.00559+00', 0, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:894d04cf-576a-4448-b793-fe9fdb2a7c8f', 'endpoint', '894d04cf-576a-4448-b793-fe9fdb2a7c8f', 0, '1970-01-01 00:00:00+00', 'the server responded 400.', '2026-12-29 16:13:38.247258+00', '2026-12-29 16:13:38.247258+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:fc958324-b069-4dc8-b7f7-145a9a1c59cd', 'endpoint', 'fc958324-b069-4dc8-b7f7-145a9a1c59cd', 0, '1970-01-01 00:00:00+00', NULL, NULL, '2026-12-29 16:13:38.894129+00', 0, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:1a139b50-16e4-43f7-a686-145f75c5818d', 'endpoint', '1a139b50-16e4-43f7-a686-145f75c5818d', 0, '1970-01-01 00:00:00+00', 'the server responded 400.', '2026-12-29 16:13:39.643205+00', '2026-12-29 16:13:39.643205+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:25952ef8-62c3-441f-90ea-07de638c27a7', 'endpoint', '25952ef8-62c3-441f-90ea-07de638c27a7', 1, '2026-12-29 16:50:45.878094+00', 'the endpoint could not be loaded: none of the "keys" of WebhooksModule opens its secret. Add the key that sealed it, or rotate the secret.', '2026-12-29 16:13:40.453736+00', '2026-12-29 16:13:40.453736+00', 1, -1, true, NULL, NULL);
INSERT INTO public.outbox_event_dedupe VALUES ('\x47a4d1d93c5ec99ee0f90a4ecdb59925c265e6795fcdb2e4528dd2a9117789d0', '{01a2c293-e4ad-7495-be68-8b058b81e48a}', '2076-12-16 16:13:21.968825+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x62ff558dfbea0fcbc15d4df50cf8683d7e78a339152b99c9ed6122171cc35367', '{0311e32e-82ea-7cdf-b5d7-faae9a0bae32}', '2076-12-16 16:13:23.57164+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x3eea15bc0161cf34774407152ee910e608e03270c9afa2fd7bd4e6b880fe7abe', '{}', '2026-12-30 16:13:30.4496+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x484dd39ce0e69ae9b27aa56305a63605b91695a0cf5f892e5bd8f86b9f5089fc', '{}', '2026-12-30 16:13:30.4496+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xe0d23f1cdc491b1bf93bec9ef8f79a6ff478420622fd3c59e04d576ac4b1d6d8', '{01a2c294-069b-75cd-8360-67e206b5bb31}', '2027-01-28 16:13:30.661104+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xda6bd7d93b9f6cdbb0870a3b7d9e64e8fc285e3168c5a7db43836fd4edba1359', '{}', '2026-12-30 16:13:41.445604+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x39e859401b65963535af52bd38e0fe96a23fb654f24b3274a46836d84e18e879', '{}', '2026-12-30 16:13:41.445604+00');
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-c9b8-70c8-9c4d-64040d8a92c1', 'order', 'done-delete', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-delete"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-29 16:13:15.073825+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-ccdb-72e8-8627-77940d1748f4', 'order', 'done-keep', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-keep"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-29 16:13:15.882209+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-d076-768c-b117-31ca7680ee61', 'order', 'done-archive', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-archive"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-29 16:13:16.797667+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-d14d-757f-95f1-d97ce1fece99', 'order', 'retrying', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "retrying"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-29 16:13:17.011279+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-d14d-757f-95f1-dfe3e9421379', 'order', 'deferred', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "deferred"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-29 16:13:17.01132+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-d14d-757f-95f1-e27e56fc97af', 'order', 'dead', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "dead"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-29 16:13:17.011327+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-d14e-74cd-ba97-8d891e3a698d', 'order', 'discarded', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "discarded"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-29 16:13:17.011335+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-d14e-74cd-ba97-935dd8365900', 'order', 'redriven', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "redriven"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-29 16:13:17.011341+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-d14e-74cd-ba97-96007293e266', 'order', 'dead', 'order.step', '{"note": "Größe 😀", "step": 2, "orderId": "dead"}', '{"tenant": "a"}', 1, 2, '{memory}', '2026-12-29 16:13:17.011351+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-d15d-721c-8fb8-33147adc80f0', 'order', 'unreachable', 'order.noted', '{"note": "Größe 😀", "step": 1, "orderId": "unreachable"}', '{"tenant": "a"}', 1, NULL, '{other}', '2026-12-29 16:13:17.023218+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-d3dd-719b-a2de-e7aaf239661b', 'order', 'leased', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "leased"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-29 16:13:17.662818+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-d424-715c-ab8c-a9dab4537e81', 'order', 'pending', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "pending"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-29 16:13:17.745504+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-d424-715c-ab8c-aede969c70c4', 'order', 'pending', 'order.step', '{"note": "Größe 😀", "step": 2, "orderId": "pending"}', '{"tenant": "a"}', 1, 2, '{memory}', '2026-12-29 16:13:17.745576+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-d425-7433-a11d-8237aa5cd14d', 'order', 'paused', 'order.noted', '{"note": "Größe 😀", "step": 1, "orderId": "paused"}', '{"tenant": "a"}', 1, NULL, '{other}', '2026-12-29 16:13:17.745583+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-e479-7075-9e8a-b84bcc035e52', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 1, '{chained}', '2026-12-29 16:13:21.922994+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-e47a-7410-bbcd-b218763862b4', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 2, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 2, '{chained}', '2026-12-29 16:13:21.923158+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-e47b-73a8-a9c1-13669c46cce4', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 3, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 3, '{chained}', '2026-12-29 16:13:21.923165+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-e491-772b-a323-647fc6bb660d', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 1, '{chained}', '2026-12-29 16:13:21.939476+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-e491-772b-a323-68ccc28afe7c', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 2, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 2, '{chained}', '2026-12-29 16:13:21.939507+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-e491-772b-a323-6db492be1b1a', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 3, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 3, '{chained}', '2026-12-29 16:13:21.939513+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-e49b-77e9-af32-922a11346621', 'order', 'released', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "released"}', '{"tenant": "a"}', 1, 1, '{chained}', '2026-12-29 16:13:21.956009+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-e49b-77e9-af32-97cd3dd3eae8', 'order', 'replayed', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "replayed"}', '{"tenant": "a"}', 1, 1, '{chained}', '2026-12-29 16:13:21.956047+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-e4ad-7495-be68-8b058b81e48a', 'order', 'deduplicated', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "deduplicated"}', '{"tenant": "a"}', 1, 1, '{chained}', '2026-12-29 16:13:21.969429+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-e5a9-73a0-a9d0-3c7cfc7d8371', 'order', 'limited', 'order.limited', '{"note": "Größe 😀", "step": 1, "orderId": "limited"}', '{"tenant": "a"}', 1, NULL, '{limited}', '2026-12-29 16:13:22.222674+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-e5a9-73a0-a9d0-42a666e156d8', 'order', 'limited', 'order.limited', '{"note": "Größe 😀", "step": 2, "orderId": "limited"}', '{"tenant": "a"}', 1, NULL, '{limited}', '2026-12-29 16:13:22.22297+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-e5aa-711d-8b30-0ca742622e08', 'order', 'down', 'order.down', '{"note": "Größe 😀", "step": 1, "orderId": "down"}', '{"tenant": "a"}', 1, NULL, '{down}', '2026-12-29 16:13:22.222977+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c293-e61f-7022-8962-9eb4250db914', 'order', 'suspect', 'order.crashing', '{"note": "Größe 😀", "step": 1, "orderId": "suspect"}', '{"tenant": "a"}', 1, NULL, '{crashing}', '2026-12-29 16:13:22.337411+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-001a-705b-8887-88929c86535d', 'order', 'recovered', 'order.audited', '{"id": "recovered"}', '{}', 1, 1, '{audited}', '2026-12-29 16:13:29.021984+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-0088-712f-8acc-6cb2c74722cd', 'invoice', 'invoice-rotated', 'invoice.paid', '{"id": "invoice-rotated", "tenant": "rotated"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-29 16:13:29.102617+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-00a0-717b-9260-cc863c4e02c6', 'invoice', 'invoice-disabled', 'invoice.paid', '{"id": "invoice-disabled", "tenant": "disabled"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-29 16:13:29.121451+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-00b0-71b3-bf71-a58bb0e65564', 'invoice', 'invoice-enabled', 'invoice.paid', '{"id": "invoice-enabled", "tenant": "enabled"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-29 16:13:29.137556+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-00cf-7272-9c7d-fc4a39a4f257', 'invoice', 'invoice-failing', 'invoice.paid', '{"id": "invoice-failing", "tenant": "failing"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-29 16:13:29.168694+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-00dd-72dc-922c-ab1485abf379', 'invoice', 'invoice-gone', 'invoice.paid', '{"id": "invoice-gone", "tenant": "gone"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-29 16:13:29.182074+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2c9f-72df-90fb-657b810dce32', 'account', 'caused', 'account.opened', '{"id": "caused"}', '{"causation-id": "01a2c294-2b64-7289-8b4c-f937dfa6c740", "correlation-id": "01a2c294-2b64-7289-8b4c-f937dfa6c740", "outbox-sensitive": "[[\"outbox:origin\",\"6f5cee0c82f0c4e18f8055d30033933c\"]]"}', 1, NULL, '{welcome}', '2026-12-29 16:13:40.38423+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-0255-7512-bc34-1784eaaa3558', 'invoice', 'invoice-disabled', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-29T16:13:29.121Z\",\"data\":{\"id\":\"invoice-disabled\",\"note\":\"Größe 😀\"}}", "endpointId": "603c5027-8a24-4284-8b02-0c62f9d28e97", "aggregateId": "invoice-disabled"}', '{"causation-id": "01a2c294-00a0-717b-9260-cc863c4e02c6", "correlation-id": "603c5027-8a24-4284-8b02-0c62f9d28e97", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"ccdeeaa1e4ecb617df9879a13f27073d\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-29 16:13:29.565359+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-029f-7210-8e4b-23bc5db51b66', 'invoice', 'invoice-gone', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-29T16:13:29.182Z\",\"data\":{\"id\":\"invoice-gone\",\"note\":\"Größe 😀\"}}", "endpointId": "54638d39-45c1-4de3-94c8-4e6b469e320f", "aggregateId": "invoice-gone"}', '{"causation-id": "01a2c294-00dd-72dc-922c-ab1485abf379", "correlation-id": "54638d39-45c1-4de3-94c8-4e6b469e320f", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"60d1db665f68ddb93eb96ddda0fea0eb\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-29 16:13:29.636222+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-0261-71d6-9cf5-c1c75ddad760', 'invoice', 'invoice-rotated', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-29T16:13:29.102Z\",\"data\":{\"id\":\"invoice-rotated\",\"note\":\"Größe 😀\"}}", "endpointId": "cfe9a20d-20dd-4941-8b65-97f784a2b2a6", "aggregateId": "invoice-rotated"}', '{"causation-id": "01a2c294-0088-712f-8acc-6cb2c74722cd", "correlation-id": "cfe9a20d-20dd-4941-8b65-97f784a2b2a6", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"53082f941a590fd0561ae8ea0aa2e701\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-29 16:13:29.571398+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-025f-776e-bef4-d5667575b8f4', 'invoice', 'invoice-enabled', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-29T16:13:29.137Z\",\"data\":{\"id\":\"invoice-enabled\",\"note\":\"Größe 😀\"}}", "endpointId": "03fa319a-6be1-46fc-882b-d818191218f1", "aggregateId": "invoice-enabled"}', '{"causation-id": "01a2c294-00b0-71b3-bf71-a58bb0e65564", "correlation-id": "03fa319a-6be1-46fc-882b-d818191218f1", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"8cfd069dd329538820eece973954478b\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-29 16:13:29.573687+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-026f-7708-bc2a-f98e200a194a', 'invoice', 'invoice-failing', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-29T16:13:29.168Z\",\"data\":{\"id\":\"invoice-failing\",\"note\":\"Größe 😀\"}}", "endpointId": "004dad90-809d-4404-b8e5-d6e69e0f1aa5", "aggregateId": "invoice-failing"}', '{"causation-id": "01a2c294-00cf-7272-9c7d-fc4a39a4f257", "correlation-id": "004dad90-809d-4404-b8e5-d6e69e0f1aa5", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"36a380590931c17fcdf484669aa91d94\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-29 16:13:29.592303+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-0363-708c-9f0c-84ed57999b85', 'webhook-endpoint', '54638d39-45c1-4de3-94c8-4e6b469e320f', 'webhook.endpoint-disabled', '{"url": "http://127.0.0.1:34495/gone", "reason": "gone", "tenant": "gone", "endpointId": "54638d39-45c1-4de3-94c8-4e6b469e320f"}', '{"causation-id": "01a2c294-00dd-72dc-922c-ab1485abf379", "correlation-id": "54638d39-45c1-4de3-94c8-4e6b469e320f", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{}', '2026-12-29 16:13:29.831773+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-05c3-7765-8daa-394fe842917c', 'order', 'erased', 'order.audited', '{"id": "erased", "step": 2}', '{}', 1, 2, '{audited}', '2026-12-29 16:13:30.441106+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-05f8-7072-9997-2406f9a7de7a', 'webhook-endpoint', '03fa319a-6be1-46fc-882b-d818191218f1', 'webhook.endpoint-changed', '{"change": "enabled", "endpointId": "03fa319a-6be1-46fc-882b-d818191218f1"}', '{}', 1, NULL, '{customer-webhooks-unsent}', '2026-12-29 16:13:30.491058+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-0618-778d-99d3-c2252f6ec6ee', 'invoice', 'invoice-queued', 'invoice.paid', '{"id": "invoice-queued", "tenant": "rotated"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-29 16:13:30.521659+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-0622-7225-8b93-3d2e863ecf37', 'item', 'priced', 'item.priced', '{"at": "1970-01-01T00:00:00.000Z", "id": "priced", "cents": 12.5}', '{}', 1, NULL, '{prices}', '2026-12-29 16:13:30.55293+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-069b-75cd-8360-67e206b5bb31', 'inbox.provider', 'large-request', 'inbox.provider.paid', '{"id": "large-request", "type": "paid", "source": "HTTP", "headers": {}, "payload": {"id": "large-request", "data": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"}, "version": 1, "stablePath": ["data"], "stableContent": {"contentDigest": "ea9708af3469073b9e8d5b2e27b863d73eae50b47fe0a3585cc5e1231cf158da"}}', '{}', 1, NULL, '{provider}', '2026-12-29 16:13:30.661534+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-1d89-777e-a14a-72ea90dadcb6', 'invoice', 'invoice-logged', 'invoice.paid', '{"id": "invoice-logged", "tenant": "logged"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-29 16:13:36.527771+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-1eba-7619-b4bb-99262fcadaee', 'invoice', 'invoice-logged', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-29T16:13:36.527Z\",\"data\":{\"id\":\"invoice-logged\"}}", "endpointId": "9a53d43b-34a3-402f-ad3c-a482f3d27607", "aggregateId": "invoice-logged"}', '{"causation-id": "01a2c294-1d89-777e-a14a-72ea90dadcb6", "correlation-id": "9a53d43b-34a3-402f-ad3c-a482f3d27607", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"621670631ca6274fb0c874a46497da05\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-29 16:13:36.827663+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2233-748c-972f-47ec0329b494', 'invoice', 'invoice-reported', 'invoice.paid', '{"id": "invoice-reported", "tenant": "reported"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-29 16:13:37.716161+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2280-72fd-9ed4-7bafe215d0df', 'invoice', 'invoice-reported', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-29T16:13:37.716Z\",\"data\":{\"id\":\"invoice-reported\"}}", "endpointId": "894d04cf-576a-4448-b793-fe9fdb2a7c8f", "aggregateId": "invoice-reported"}', '{"causation-id": "01a2c294-2233-748c-972f-47ec0329b494", "correlation-id": "894d04cf-576a-4448-b793-fe9fdb2a7c8f", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"201de8d8d7b0f5601825adbd14b2d94e\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-29 16:13:37.793416+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-243a-700c-9a13-eaae0195c9fb', 'webhook-endpoint', '894d04cf-576a-4448-b793-fe9fdb2a7c8f', 'webhook.endpoint-failing', '{"url": "http://127.0.0.1:46409/reported", "tenant": "reported", "endpointId": "894d04cf-576a-4448-b793-fe9fdb2a7c8f", "failingSince": "2026-12-29T14:13:37.949Z"}', '{"causation-id": "01a2c294-2233-748c-972f-47ec0329b494", "correlation-id": "894d04cf-576a-4448-b793-fe9fdb2a7c8f", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2026-12-29 16:13:38.235236+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-24e7-72ee-8345-e38afa8e0c3b', 'invoice', 'invoice-mended', 'invoice.paid', '{"id": "invoice-mended", "tenant": "mended"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-29 16:13:38.410328+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2553-75bc-8327-2ca24cb1594e', 'invoice', 'invoice-mended', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-29T16:13:38.410Z\",\"data\":{\"id\":\"invoice-mended\"}}", "endpointId": "fc958324-b069-4dc8-b7f7-145a9a1c59cd", "aggregateId": "invoice-mended"}', '{"causation-id": "01a2c294-24e7-72ee-8345-e38afa8e0c3b", "correlation-id": "fc958324-b069-4dc8-b7f7-145a9a1c59cd", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"027088b91571515b889624764f165e89\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-29 16:13:38.51758+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-26c5-730e-be72-cfe7e744ae96', 'webhook-endpoint', 'fc958324-b069-4dc8-b7f7-145a9a1c59cd', 'webhook.endpoint-failing', '{"url": "http://127.0.0.1:46409/mended", "tenant": "mended", "endpointId": "fc958324-b069-4dc8-b7f7-145a9a1c59cd", "failingSince": "2026-12-29T14:13:38.600Z"}', '{"causation-id": "01a2c294-24e7-72ee-8345-e38afa8e0c3b", "correlation-id": "fc958324-b069-4dc8-b7f7-145a9a1c59cd", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2026-12-29 16:13:38.888388+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-285b-75fc-94a9-6dad6d0462c9', 'webhook-endpoint', 'fc958324-b069-4dc8-b7f7-145a9a1c59cd', 'webhook.endpoint-recovered', '{"url": "http://127.0.0.1:46409/mended", "tenant": "mended", "endpointId": "fc958324-b069-4dc8-b7f7-145a9a1c59cd"}', '{"causation-id": "01a2c294-24e7-72ee-8345-e38afa8e0c3b", "correlation-id": "fc958324-b069-4dc8-b7f7-145a9a1c59cd", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2026-12-29 16:13:39.29218+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-289c-7028-b1f1-4da6b304797d', 'invoice', 'invoice-resent', 'invoice.paid', '{"id": "invoice-resent", "tenant": "resent"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-29 16:13:39.364323+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-28ef-7098-bc79-1260048111c4', 'invoice', 'invoice-resent', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-29T16:13:39.364Z\",\"data\":{\"id\":\"invoice-resent\"}}", "endpointId": "5e8d9e89-3bea-4742-83b8-e113c446abef", "aggregateId": "invoice-resent"}', '{"causation-id": "01a2c294-289c-7028-b1f1-4da6b304797d", "correlation-id": "5e8d9e89-3bea-4742-83b8-e113c446abef", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"097e48942510ec11d7c97c136c248f0f\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-29 16:13:39.440884+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2959-72dc-8935-fac9402f3fc3', 'invoice', 'invoice-unsubscribed', 'invoice.paid', '{"id": "invoice-unsubscribed", "tenant": "unsubscribed"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-29 16:13:39.548307+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2983-7229-ae1d-89a84a216db9', 'invoice', 'invoice-unsubscribed', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-29T16:13:39.548Z\",\"data\":{\"id\":\"invoice-unsubscribed\"}}", "endpointId": "1a139b50-16e4-43f7-a686-145f75c5818d", "aggregateId": "invoice-unsubscribed"}', '{"causation-id": "01a2c294-2959-72dc-8935-fac9402f3fc3", "correlation-id": "1a139b50-16e4-43f7-a686-145f75c5818d", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"9ad4625f029f88199bc94b9ff0ad4dbd\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-29 16:13:39.58777+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2a02-71ed-b8fa-6f1950e472fb', 'invoice', 'invoice-skipped', 'invoice.paid', '{"id": "invoice-skipped", "tenant": "skipping"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-29 16:13:39.715692+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2a48-7553-96e9-e9ea47e7303c', 'invoice', 'invoice-skipped', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-29T16:13:39.715Z\",\"data\":{\"id\":\"invoice-skipped\"}}", "endpointId": "af558f9c-0044-497b-8864-52345a9f928c", "aggregateId": "invoice-skipped"}', '{"causation-id": "01a2c294-2a02-71ed-b8fa-6f1950e472fb", "correlation-id": "af558f9c-0044-497b-8864-52345a9f928c", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"30a38ac5dd77c3783b536457c6e54b0c\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-29 16:13:39.786091+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2aa2-776f-aa88-6a0cee771eaa', 'invoice', 'invoice-not-skipped', 'invoice.paid', '{"id": "invoice-not-skipped", "tenant": "skipping"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-29 16:13:39.877834+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2b08-755e-ae49-94af6e15f881', 'invoice', 'invoice-not-skipped', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-29T16:13:39.877Z\",\"data\":{\"id\":\"invoice-not-skipped\"}}", "endpointId": "af558f9c-0044-497b-8864-52345a9f928c", "aggregateId": "invoice-not-skipped"}', '{"causation-id": "01a2c294-2aa2-776f-aa88-6a0cee771eaa", "correlation-id": "af558f9c-0044-497b-8864-52345a9f928c", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"d661352aff0dec6edb600efb9c30c1bc\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-29 16:13:39.97718+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2b64-7289-8b4c-f937dfa6c740', 'user', 'cause', 'user.registered', '{"id": "cause"}', '{}', 1, NULL, '{open}', '2026-12-29 16:13:40.069102+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2b70-7260-ad0e-0431589b32bf', 'mail', 'untraced', 'mail.requested', '{"id": "untraced"}', '{"causation-id": "foreign", "correlation-id": "foreign", "outbox-sensitive": "[[\"outbox:origin\",\"?\"]]"}', 1, NULL, '{mails}', '2026-12-29 16:13:40.082093+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2b75-753f-acbe-de985bf02ea5', 'report', 'retry-after', 'report.exported', '{"id": "retry-after"}', '{}', 1, NULL, '{reports}', '2026-12-29 16:13:40.085823+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2c44-7757-b3e1-01d8f3a5961e', 'invoice', 'invoice-sealed', 'invoice.paid', '{"id": "invoice-sealed", "tenant": "sealed"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-29 16:13:40.293132+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2c9d-757f-945f-8970d0e2902e', 'invoice', 'invoice-sealed', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-29T16:13:40.293Z\",\"data\":{\"id\":\"invoice-sealed\"}}", "endpointId": "25952ef8-62c3-441f-90ea-07de638c27a7", "aggregateId": "invoice-sealed"}', '{"causation-id": "01a2c294-2c44-7757-b3e1-01d8f3a5961e", "correlation-id": "25952ef8-62c3-441f-90ea-07de638c27a7", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"c64d2b8cee232be39a080511a26d72a5\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-29 16:13:40.382059+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-2cc9-747d-8e92-bd43e83b7972', 'mail', 'caused-twice', 'mail.requested', '{"id": "caused-twice"}', '{"causation-id": "01a2c294-2c9f-72df-90fb-657b810dce32", "correlation-id": "01a2c294-2b64-7289-8b4c-f937dfa6c740", "outbox-sensitive": "[[\"outbox:origin\",\"6f5cee0c82f0c4e18f8055d30033933c\",\"ca68d4ee486c5ea82044f83a45848208\"]]"}', 1, NULL, '{mails}', '2026-12-29 16:13:40.432958+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-30e8-703c-98be-de53ef49f51a', 'webhook-endpoint', 'af558f9c-0044-497b-8864-52345a9f928c', 'webhook.endpoint-changed', '{"change": "enabled", "sinceMs": 1798560819977, "perSecond": 100, "endpointId": "af558f9c-0044-497b-8864-52345a9f928c", "discardSkipped": true}', '{}', 1, NULL, '{customer-webhooks-unsent}', '2026-12-29 16:13:41.481024+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-30f5-74cf-a7c2-da8d4fe155ba', 'invoice', 'invoice-early', 'invoice.paid', '{"id": "invoice-early", "tenant": "late"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-29 16:13:41.495712+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2c294-310c-73de-9b03-ef0d1504ea82', 'refund', 'parsed', 'refund.issued', '{"at": "1970-01-01T00:00:00.000Z", "id": "parsed", "cents": 1250}', '{}', 1, NULL, '{refunds}', '2026-12-29 16:13:41.519064+00', NULL);
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2c293-eac8-7081-9036-c61fa3b21aaf', '2020-01-01 00:00:00+00', 1, NULL, NULL, 'order', 'overdue', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "overdue"}', 52, '{"tenant": "a"}', 1, 509298847813569136, '{later}', '2026-12-29 16:13:23.536452+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311e32e-82dc-71a5-b756-cb27a36094b1', '2076-12-16 16:13:23.554098+00', 2, NULL, NULL, 'order', 'future', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "future"}', 51, '{"tenant": "a"}', 1, -2944262585316666550, '{later}', '2026-12-29 16:13:23.554367+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311e32e-82dc-75d1-9dc4-c750bd06b7fa', '2076-12-16 16:13:23.554098+00', 3, NULL, NULL, 'order', 'future', 'order.later', '{"note": "Größe 😀", "step": 2, "orderId": "future"}', 51, '{"tenant": "a"}', 1, -2944262585316666550, '{later}', '2026-12-29 16:13:23.554409+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311e32e-82ea-7cdf-b5d7-faae9a0bae32', '2076-12-16 16:13:23.57164+00', 4, 'payment:1', '\x62ff558dfbea0fcbc15d4df50cf8683d7e78a339152b99c9ed6122171cc35367', 'order', 'cancelable', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "cancelable"}', 55, '{"tenant": "a"}', 1, -976202682046022780, '{later}', '2026-12-29 16:13:23.571954+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2c296-c51c-793f-a52c-da04005973e6', '2026-12-29 16:16:30.501299+00', 5, 'webhook endpoint 03fa319a-6be1-46fc-882b-d818191218f1 enabled', NULL, 'webhook-endpoint', '03fa319a-6be1-46fc-882b-d818191218f1', 'webhook.endpoint-changed', '{"change": "enabled", "endpointId": "03fa319a-6be1-46fc-882b-d818191218f1"}', 72, '{}', 1, NULL, '{customer-webhooks-unsent}', '2026-12-29 16:13:30.50177+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2c296-f00a-77c6-84e6-8bdb68f05066', '2026-12-29 16:16:41.484774+00', 6, 'webhook endpoint af558f9c-0044-497b-8864-52345a9f928c enabled', NULL, 'webhook-endpoint', 'af558f9c-0044-497b-8864-52345a9f928c', 'webhook.endpoint-changed', '{"change": "enabled", "sinceMs": 1798560819977, "perSecond": 100, "endpointId": "af558f9c-0044-497b-8864-52345a9f928c", "discardSkipped": true}', 134, '{}', 1, NULL, '{customer-webhooks-unsent}', '2026-12-29 16:13:41.484939+00');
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
INSERT INTO public.outbox_lane VALUES ('memory', 0, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 1, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 2, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 3, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 4, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 5, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 6, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 7, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 8, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 9, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 10, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 11, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 12, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 13, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 14, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 15, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 16, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 17, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 18, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 19, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 20, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 21, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 22, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 23, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 24, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 25, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 26, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 27, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 28, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 29, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 30, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 31, 'shared', '2026-12-29 16:14:15.279136+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('chained', 0, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 1, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 2, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 3, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 4, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 5, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 6, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 7, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 8, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 9, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 10, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 11, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 12, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 13, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 14, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 15, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 16, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 17, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 18, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 19, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 20, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 21, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 22, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 23, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 24, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 25, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 26, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 27, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 28, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 29, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 30, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 31, 'shared', '2026-12-29 16:14:22.123557+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 30, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('down', 31, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('audited', 0, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 1, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 2, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 3, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 4, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 5, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 6, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 7, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 8, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 9, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 10, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 11, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 12, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 13, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 14, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 15, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 16, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 17, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 18, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 19, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 20, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 21, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 22, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 23, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('audited', 24, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 25, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 26, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 27, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 28, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 29, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 30, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 31, 'shared', '2026-12-29 16:14:29.511399+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('prices', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('prices', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_schema_version VALUES ('inbox', 3, 1, '2026-12-29 16:13:14.511951+00');
INSERT INTO public.outbox_schema_version VALUES ('outbox', 7, 1, '2026-12-29 16:13:14.954012+00');
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c294-0261-71d6-9cf5-c1c75ddad760', '"public"."outbox_event"', '[{"atMs": 1798560809675, "status": 204, "durationMs": 56}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c294-026f-7708-bc2a-f98e200a194a', '"public"."outbox_event"', '[{"atMs": 1798560809675, "number": 1, "reason": "status", "status": 500, "durationMs": 72}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c294-029f-7210-8e4b-23bc5db51b66', '"public"."outbox_event"', '[{"atMs": 1798560809677, "number": 1, "reason": "status", "status": 410, "durationMs": 86}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c294-1eba-7619-b4bb-99262fcadaee', '"public"."outbox_event"', '[{"atMs": 1798560816915, "number": 1, "reason": "status", "status": 401, "response": "Größe 😀 [masked]", "durationMs": 61}, {"atMs": 1798560817600, "status": 204, "durationMs": 2}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c294-2280-72fd-9ed4-7bafe215d0df', '"public"."outbox_event"', '[{"atMs": 1798560817855, "number": 1, "reason": "status", "status": 400, "durationMs": 7}, {"atMs": 1798560818216, "number": 1, "reason": "status", "status": 400, "durationMs": 1}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c294-2553-75bc-8327-2ca24cb1594e', '"public"."outbox_event"', '[{"atMs": 1798560818564, "number": 1, "reason": "status", "status": 400, "durationMs": 4}, {"atMs": 1798560818875, "number": 1, "reason": "status", "status": 400, "durationMs": 1}, {"atMs": 1798560819282, "status": 204, "durationMs": 1}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c294-28ef-7098-bc79-1260048111c4', '"public"."outbox_event"', '[{"atMs": 1798560819488, "status": 204, "durationMs": 1}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c294-2c9d-757f-945f-8970d0e2902e', '"public"."outbox_event"', '[{"atMs": 1798560820452, "reason": "sender"}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c294-2983-7229-ae1d-89a84a216db9', '"public"."outbox_event"', '[{"atMs": 1798560819633, "number": 1, "reason": "status", "status": 400, "durationMs": 2}]', true);
INSERT INTO public.outbox_webhook_endpoint VALUES ('cfe9a20d-20dd-4941-8b65-97f784a2b2a6', 'rotated', 'http://127.0.0.1:34495/rotated', '{invoice.paid}', '[{"sealed": "7QV3wi1OjZSwElLj.Jme49DR5hKgLsFCbAuRwJ1dctCIhngbaeTUgr8LciRnPqq5nk/r+ukXF3JxCbPkSHYs=.D1oNIU7bW0wrzgBsOq+Feg=="}, {"sealed": "rNz2xm0gKP1cMLgN.8pzh7m2z14zFBe9UFVW2B/d5CVM2gAC7RWzHus0i1RDH9q5LIbRMfnok+kCrST+QxIo=.jNE9aUW98FTdRHAEdYthqg==", "expiresAtMs": 3375360809209}]', '2026-12-29 16:13:29.070948+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-29 16:13:29.070734+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('603c5027-8a24-4284-8b02-0c62f9d28e97', 'disabled', 'http://127.0.0.1:34495/disabled', NULL, '[{"sealed": "1BLddjBAOc4dprCq.3OefD79IEytOORzm8cr4AXEdShH2m9XbsfXUXKUs59wmnYzlTIrgp9PyBHV5yE9P4w4=.F4xPlUtyoSu+Mopwa/CjqA=="}]', '2026-12-29 16:13:29.112006+00', NULL, NULL, '2026-12-29 16:13:29.220947+00', 'manual', NULL, NULL, '2026-12-29 16:13:29.111909+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('004dad90-809d-4404-b8e5-d6e69e0f1aa5', 'failing', 'http://127.0.0.1:34495/failing', NULL, '[{"sealed": "RVtjHbJWfNcfFAWF.x32bt9Q8KAN1ls7nsSK+hA3YsvA4pzzFAcdMpWt+rGN+kiaHudP1ZN62CbnDJwicWWw=.1ajsGKVi+zYqcTkCBXc8IQ=="}]', '2026-12-29 16:13:29.144919+00', '2026-12-29 16:13:29.753522+00', '2026-12-29 16:13:29.753522+00', NULL, NULL, NULL, NULL, '2026-12-29 16:13:29.144791+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('54638d39-45c1-4de3-94c8-4e6b469e320f', 'gone', 'http://127.0.0.1:34495/gone', NULL, '[{"sealed": "/woGz7eSVn8oIUDq.4x4p//WlEKr4I+f7XHA/Exc6irb2qkvXKTWhTVuJ5fVhpUGdak11EtMcDQnI35sCeLE=.ocal/Z0Cb5VUjFxVGtTSJQ=="}]', '2026-12-29 16:13:29.174494+00', NULL, NULL, '2026-12-29 16:13:29.767929+00', 'gone', NULL, NULL, '2026-12-29 16:13:29.174348+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('03fa319a-6be1-46fc-882b-d818191218f1', 'enabled', 'http://127.0.0.1:34495/enabled', NULL, '[{"sealed": "wN7hX4IouV1EPGoe.cE5jtM3PbChlQM07kZgvjdMABjnjybsDLUK4ILQCMAI8ECKc/4lkdlH7SRym1pnZHeo=.hmnkS1rqpE+sKN8JzfMyLQ=="}]', '2026-12-29 16:13:29.127955+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-29 16:13:29.127833+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('9a53d43b-34a3-402f-ad3c-a482f3d27607', 'logged', 'http://127.0.0.1:46409/logged', NULL, '[{"sealed": "Jap5fIQPa1/ml3EV.UGSlwYhl7QjZwpntKPT2Fy2LJJRZnqp/ZrsfnUyaP6L226Endf4TcTHDh3Kal/db+c0=.RQqBwieI1CFzV9EfJPv5Ow=="}]', '2026-12-29 16:13:36.50827+00', NULL, '2026-12-29 16:13:36.987376+00', NULL, NULL, 'Größe 😀', '{"names": ["x-api-key"], "sealed": "T39yrmr+2d47BHtQ.BHBFRPjqMdnudF+1qdpZnygFMyExJ7bMGgKA1hLL4sBhL84=.bUzNwgSVFpPHSdnJA6EPfw=="}', '2026-12-29 16:13:36.508079+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('894d04cf-576a-4448-b793-fe9fdb2a7c8f', 'reported', 'http://127.0.0.1:46409/reported', NULL, '[{"sealed": "RSYHpdA3/Z4bqrKK.p69Gp4Wn3+YYqMAXQlX6R6lE2Yjm86I/ddr3bnul2spoqaCK0X1TfTQLvg+tGl+dYbs=.Bl/ZCIDAcP05QeI4IowTDQ=="}]', '2026-12-29 16:13:37.68007+00', '2026-12-29 14:13:37.949294+00', '2026-12-29 16:13:38.218054+00', NULL, NULL, NULL, NULL, '2026-12-29 16:13:37.67992+00', '2026-12-29 16:13:38.233772+00');
INSERT INTO public.outbox_webhook_endpoint VALUES ('fc958324-b069-4dc8-b7f7-145a9a1c59cd', 'mended', 'http://127.0.0.1:46409/mended', NULL, '[{"sealed": "RZj/8mERSO2nVWfJ.4z08utJ+TAasSbsvXgR9vGRlqlpfgoidrR4G+8dbRgwMlUoMqu/jlM6PlQFHJ4klpnQ=.chyR2DsOPV/lyfwetT4xRw=="}]', '2026-12-29 16:13:38.399108+00', NULL, '2026-12-29 16:13:38.878922+00', NULL, NULL, NULL, NULL, '2026-12-29 16:13:38.398839+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('5e8d9e89-3bea-4742-83b8-e113c446abef', 'resent', 'http://127.0.0.1:46409/resent', NULL, '[{"sealed": "H4j2St0xCvI+HjCa.m1d4WRukr0KZtH7I3duMWl/AtJ6ZI5Kdwz95TAcOB04fPzd9GHZTLdjRMbBbaAEfMjI=.Hppro63Nd6AKeoNtZ9kdNA=="}]', '2026-12-29 16:13:39.351423+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-29 16:13:39.351308+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('1a139b50-16e4-43f7-a686-145f75c5818d', 'unsubscribed', 'http://127.0.0.1:46409/unsubscribed', '{invoice.voided}', '[{"sealed": "Jg+DNv6Ebhevnex2.FpWtyXvlFkK4KoFT0JK6GY42KYmHbXTh53qC8qQPo7cEBcc1pidfJfvKv5mYCzSqPME=.owIfvytGyS5MjOe0/4PzwQ=="}]', '2026-12-29 16:13:39.53765+00', '2026-12-29 16:13:39.63578+00', '2026-12-29 16:13:39.63578+00', NULL, NULL, NULL, NULL, '2026-12-29 16:13:39.537513+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('25952ef8-62c3-441f-90ea-07de638c27a7', 'sealed', 'http://127.0.0.1:46409/sealed', NULL, '[{"sealed": "DNKtmJox6gT9TDsY.+uUyqyGVDY9Qz+xAw7c+13lNLOdRKA3s1JapK6LwC3egRNPX3/T2F+PdQfzT+EukwPo=.vhboIsnr4C5kWW2SHf0Akw=="}]', '2026-12-29 16:13:40.284096+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-29 16:13:40.283928+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('af558f9c-0044-497b-8864-52345a9f928c', 'skipping', 'http://127.0.0.1:46409/skipping', NULL, '[{"sealed": "VeUqBdhwD3FpO3dG.KiOMa+DVtFL0uaGCwgI0C9P5oHCNWp0yT7Ap0HA0VsHp38zwfri13AlfV5ASPONcqZY=.oDfrsbG6+al1nz8kreZzJQ=="}]', '2026-12-29 16:13:39.693317+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-29 16:13:39.693162+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('12e5fc11-0b86-440d-b1f9-96b75f484306', 'late', 'http://127.0.0.1:46409/late', NULL, '[{"sealed": "MnSxrdovukpKJUrF.b1xEXo6gWqmq3cyqYFsLMos68PaBIjE5xxrSxnAgW7P64tWJ2RUJ111jhHoFx/NFJfo=.31U0tSUJxFBwWQs6qIqcWQ=="}]', '2026-12-29 16:13:41.50659+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-29 16:13:41.506396+00', NULL);
INSERT INTO public.processed_events VALUES ('shipping', 'processed', 'order.placed', '\xdd72bda3798c8bfe267a8df79bef035e7988b960303ff6131f417d74bc9c6bbf', '42', '2026-12-29 16:13:17.243544+00', NULL);
INSERT INTO public.processed_events VALUES ('billing', 'fifth', 'order.step', '\xc65546df09dafe5a239d43e0fd403b54fcae46746ff818f72f73dc5c9f3ffe95', NULL, '2026-12-29 16:13:23.588928+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c294-00a0-717b-9260-cc863c4e02c6', 'invoice.paid', '\xfe8cafe999b59dcebe6e555fe61917db95de51325f959a1677234f7db43cc87f', NULL, '2026-12-29 16:13:29.518098+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c294-0088-712f-8acc-6cb2c74722cd', 'invoice.paid', '\x69b38f4d33cb1d221f29d5212ec6dac884b8fd46eb0ee5c12cbe34a107fa5023', NULL, '2026-12-29 16:13:29.525024+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c294-00b0-71b3-bf71-a58bb0e65564', 'invoice.paid', '\xfea0a0a4b291fbb89b1db9922ef4babc685a2599b04d09ed6a880159357dd47f', NULL, '2026-12-29 16:13:29.541374+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c294-00cf-7272-9c7d-fc4a39a4f257', 'invoice.paid', '\x9eacafff3c4cce56315c4423d26e245bdf74b3b5479f37cd69b82d5cf7f636d7', NULL, '2026-12-29 16:13:29.561373+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c294-00dd-72dc-922c-ab1485abf379', 'invoice.paid', '\xe2efd696edfcec2dec718d70f373e1520a5c017102d7dbaa3830b78599cf1cbd', NULL, '2026-12-29 16:13:29.614426+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c294-1d89-777e-a14a-72ea90dadcb6', 'invoice.paid', '\x0756546c0727cdb04e2facfa5b9042a8b187b5bfe8ef0ccb0b97c35f6482321a', NULL, '2026-12-29 16:13:36.809332+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c294-2233-748c-972f-47ec0329b494', 'invoice.paid', '\x9e7429d08a0d70d117d4bdb0a976d9611ae9afc54af4d484d3813fb77d2c129e', NULL, '2026-12-29 16:13:37.772062+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c294-24e7-72ee-8345-e38afa8e0c3b', 'invoice.paid', '\x7a0c09feb08177e1e4a34954c91051e37dc9e255236b59b0c519fe2f5e7b7d55', NULL, '2026-12-29 16:13:38.488312+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c294-289c-7028-b1f1-4da6b304797d', 'invoice.paid', '\xc974edf3258e082eb52d1625561e7602160736ad7907938397bfe798df03a228', NULL, '2026-12-29 16:13:39.422958+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c294-2959-72dc-8935-fac9402f3fc3', 'invoice.paid', '\xc87617fb9ec90dc52f96442f0a230ba4bb7517f495d7e6c929f53355fef87e5a', NULL, '2026-12-29 16:13:39.582083+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c294-2a02-71ed-b8fa-6f1950e472fb', 'invoice.paid', '\xcae0c2eed1ca86822855dc363655c2e8dc6509e1cc1b9ad8b1b23d7006a6b1fd', NULL, '2026-12-29 16:13:39.76801+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c294-2aa2-776f-aa88-6a0cee771eaa', 'invoice.paid', '\xf32dafd260563413fab7a17b1343e4e9fef8e7b920b5ebfd7eba11daab1edf01', NULL, '2026-12-29 16:13:39.97311+00', NULL);
INSERT INTO public.processed_events VALUES ('import', 'foreign', 'user.imported', '\x450e62f7c74f787dab6240759c2d183b563326a662c9b7845fd085f40de84607', NULL, '2026-12-29 16:13:40.074167+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c294-2c44-7757-b3e1-01d8f3a5961e', 'invoice.paid', '\x2c208a407d10970cb60eb965d1fb7cb8a0caf91e483bf00821090acb58ec7727', NULL, '2026-12-29 16:13:40.351238+00', NULL);
INSERT INTO public.processed_events VALUES ('open', '01a2c294-2b64-7289-8b4c-f937dfa6c740', 'user.registered', '\x4446dfaa755814dde82c5ce61c8a22132dc26bcf1c1c1138ecb43635d12de01c', NULL, '2026-12-29 16:13:40.372325+00', NULL);
INSERT INTO public.processed_events VALUES ('welcome', '01a2c294-2c9f-72df-90fb-657b810dce32', 'account.opened', '\xe400d9e525550e792d97a99498b25a0e4db268d4b003512a7021cd1151e2582e', NULL, '2026-12-29 16:13:40.422981+00', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (1, 'shipping', 'failing', 'order.placed', 1, 'the handler failed', '2026-12-29 16:13:17.634272+00', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (2, 'shipping', 'parked', 'order.placed', 1, 'the handler failed', '2026-12-29 16:13:17.657696+00', '2026-12-29 16:13:17.657697+00', 'a queue', '', '{}', '\x7b227370656376657273696f6e223a22312e30222c226964223a227061726b6564222c22736f75726365223a222f6f222c2274797065223a226f726465722e706c61636564222c2264617461223a7b226f726465724964223a2230313938633064652d303030302d373030302d383030302d303030303030303030303031222c22616d6f756e7443656e7473223a3130307d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (3, 'billing', 'deferred', 'order.placed', 0, 'the handler failed', '2026-12-29 16:13:24.022699+00', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (5, 'billing', 'binary', 'order.placed', 1, 'the handler failed', '2026-12-29 16:13:24.066151+00', '2026-12-29 16:13:24.066151+00', 'a queue', 'application/octet-stream', '{"tenant": "Größe"}', '\x00ff', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (6, 'partner', 'uncommitted', 'signed', 1, 'TransactionNotCommittedError [OUTBOX_TRANSACTION_NOT_COMMITTED]: event uncommitted was acknowledged and then rolled back. Redrive it, or send it again. Exclude the route from that middleware, and use "aroundHandler" for its settings.: caused by Error: rolled back', '2026-12-29 16:13:40.665333+00', '2026-12-29 16:13:40.665333+00', 'HTTP route Partner.receive', 'application/json', '{}', '\x7b226576656e74223a7b226964223a22756e636f6d6d6974746564222c22736f75726365223a2248545450222c2274797065223a227369676e6564222c227061796c6f6164223a7b226964223a22756e636f6d6d6974746564222c226e6f7465223a224772c3b6c39f6520f09f9880227d2c2268656164657273223a7b7d2c2276657273696f6e223a317d2c2273657474696e6773223a7b226170702e74656e616e74223a226e6f727468227d7d', NULL);
INSERT INTO public.processed_events_operation OVERRIDING SYSTEM VALUE VALUES (1, '2026-12-29 16:13:24.05402+00', 'operator', 'inbox-discard', 'fixture', '{"consumers": ["billing"], "messageIds": ["discarded"]}', 1);
INSERT INTO public.processed_events_sequence VALUES ('billing', '\xc1646a4dbd4088dd68f49aae5ac4be9797d992e01f69e7fa2b0b6ee7a9e55932', '5');
INSERT INTO public.processed_events_sequence VALUES ('billing', '\xfc3574b9e2be0254507474283fb79426fb3ba4a5403429a1c8a167aaaee5123e', '{"sequence":"5"}');
SELECT pg_catalog.setval('public.outbox_delivery_id_seq', 73, true);
SELECT pg_catalog.setval('public.outbox_delivery_operation_id_seq', 14, true);
SELECT pg_catalog.setval('public.outbox_delivery_relay_mode', 1, false);
SELECT pg_catalog.setval('public.outbox_delivery_token', 227, true);
SELECT pg_catalog.setval('public.outbox_event_scheduled_place_seq', 6, true);
SELECT pg_catalog.setval('public.processed_events_failed_id_seq', 6, true);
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
ALTER TABLE ONLY public.outbox_event_p20270105
    ADD CONSTRAINT outbox_event_p20270105_pkey PRIMARY KEY (id);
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
CREATE INDEX outbox_event_p20270105_created_at_idx ON public.outbox_event_p20270105 USING brin (created_at);
CREATE INDEX outbox_event_p20270105_wal_xid_idx ON public.outbox_event_p20270105 USING brin ((((wal_xid)::text)::bigint)) WITH (autosummarize='on');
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
ALTER INDEX public.outbox_event_created_at_idx ATTACH PARTITION public.outbox_event_p20270105_created_at_idx;
ALTER INDEX public.outbox_event_pkey1 ATTACH PARTITION public.outbox_event_p20270105_pkey;
ALTER INDEX public.outbox_event_wal_xid_idx ATTACH PARTITION public.outbox_event_p20270105_wal_xid_idx;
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
