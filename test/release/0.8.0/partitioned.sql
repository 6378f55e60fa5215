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
CREATE TABLE public.outbox_event_p20270110 (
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
ALTER TABLE ONLY public.outbox_event ATTACH PARTITION public.outbox_event_legacy FOR VALUES FROM (MINVALUE) TO ('01a2fce5-1000-0000-0000-000000000000');
ALTER TABLE ONLY public.outbox_event ATTACH PARTITION public.outbox_event_p20270110 FOR VALUES FROM ('01a2fce5-1000-0000-0000-000000000000') TO ('01a3020b-6c00-0000-0000-000000000000');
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
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (4, '01a2d914-d1b4-7278-be3e-148c395b855c', 'memory', -8585345737115112284, 4, 0, true, 53, 1, 0, '2027-01-03 01:18:56.845672+00', NULL, NULL, 17294024, 'responded 500', '2027-01-03 01:05:50.020839+00', NULL, '[{"at": "2027-01-03T01:05:50.546095+00:00", "error": "responded 500", "attempt": 1}]', false, false, 0, false, '2027-01-03 01:05:50.542189+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (9, '01a2d914-d1b9-7326-8dbc-c4857f34da99', 'memory', 3531214584680711034, 26, 0, false, 49, 0, 0, '2027-01-03 01:05:50.033748+00', NULL, NULL, 17294024, NULL, '2027-01-03 01:05:50.033748+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (2, '01a2d914-c368-701b-8717-7e9aa882c350', 'memory', 3198945319346908254, 30, 2, false, 54, 1, 0, '2027-01-03 01:05:46.365728+00', NULL, NULL, 8108070, NULL, '2027-01-03 01:05:46.365729+00', '2027-01-03 01:05:47.132437+00', NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (6, '01a2d914-d1b4-7278-be3e-1c818cb4d771', 'memory', 3531214584680711034, 26, 1, true, 49, 1, 0, '2027-01-03 01:05:50.021003+00', NULL, NULL, 17294024, 'responded 422', '2027-01-03 01:05:50.021003+00', NULL, '[{"at": "2027-01-03T01:05:50.343725+00:00", "error": "responded 422", "attempt": 1}]', false, true, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (8, '01a2d914-d1b5-75da-89c1-49d658c536bc', 'memory', 3138784988434991054, 14, 0, true, 53, 0, 3, '2027-01-03 01:05:53.492881+00', NULL, NULL, 17294024, 'responded 422', '2027-01-03 01:05:50.033648+00', NULL, '[{"at": "2027-01-03T01:05:50.343978+00:00", "error": "responded 422", "attempt": 1}, {"at": "2027-01-03T01:05:53.492885+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, '2027-01-03 01:05:53.492907+00', NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (12, '01a2d914-df7a-77ed-8b39-f5398b443db1', 'memory', -2646137609640480637, 3, 0, false, 52, 0, 0, '2027-01-03 01:05:53.534766+00', NULL, NULL, 0, NULL, '2027-01-03 01:05:53.534766+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (13, '01a2d914-df7a-77ed-8b39-f92140a22d9c', 'memory', -2646137609640480637, 3, 0, false, 52, 0, 0, '2027-01-03 01:05:53.534892+00', NULL, NULL, 0, NULL, '2027-01-03 01:05:53.534892+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (14, '01a2d914-df7b-74d0-8ff8-2c51c1982278', 'other', NULL, NULL, 0, false, 51, 0, 0, '2027-01-03 01:05:53.534906+00', NULL, NULL, 0, NULL, '2027-01-03 01:05:53.534907+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (10, '01a2d914-d1de-7089-a731-615b57dbba33', 'other', NULL, NULL, 0, false, 56, 0, 0, '2027-01-03 01:05:51.165499+00', NULL, NULL, 18279912, 'destination unreachable: connection refused', '2027-01-03 01:05:50.048698+00', NULL, NULL, false, false, 0, false, '2027-01-03 01:05:50.200759+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (5, '01a2d914-d1b4-7278-be3e-18e2c95799ea', 'memory', 6039738314966916317, 29, 0, true, 53, 0, 0, '2027-01-03 02:05:50.34328+00', NULL, NULL, 17294024, 'deferred: not yet', '2027-01-03 01:05:50.020979+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (11, '01a2d914-defa-754f-87fc-9b8ad4a395df', 'memory', 4794054482570354649, 25, 0, false, 51, 1, 0, '2027-01-03 01:05:53.404112+00', 'fixture', '2027-01-03 01:06:23.482018+00', 21791027, NULL, '2027-01-03 01:05:53.404112+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (16, '01a2d915-37b5-700a-bedc-9b3d27104c25', 'chained', 2598036521121182813, 29, 0, false, 60, 0, 0, '2027-01-03 01:06:16.171022+00', NULL, NULL, 28368887, NULL, '2027-01-03 01:06:16.171022+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (17, '01a2d915-37b6-750a-99e0-70981e207ce7', 'chained', 2598036521121182813, 29, 0, false, 60, 0, 0, '2027-01-03 01:06:16.171038+00', NULL, NULL, 28368887, NULL, '2027-01-03 01:06:16.171038+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (15, '01a2d915-3793-74ff-a7d3-0045035bb77a', 'chained', 2598036521121182813, 29, 0, true, 60, 1, 0, '2027-01-03 01:52:46.142758+00', NULL, NULL, 28368887, 'responded 500', '2027-01-03 01:06:16.170894+00', NULL, '[{"at": "2027-01-03T01:06:18.019568+00:00", "error": "responded 500", "attempt": 1}]', false, true, 0, false, '2027-01-03 01:06:18.010855+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (21, '01a2d915-38a0-712b-9571-7e0e0f1ffd5d', 'chained', 7663906213480179022, 14, 1, false, 53, 1, 0, '2027-01-03 01:06:16.379755+00', NULL, NULL, 28368887, 'responded 422', '2027-01-03 01:06:16.379755+00', NULL, '[{"at": "2027-01-03T01:06:17.956452+00:00", "error": "responded 422", "attempt": 1}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (19, '01a2d915-386e-74a9-b84e-bb5e7d434eb6', 'chained', 3912047141850050093, 13, 0, false, 56, 0, 0, '2027-01-03 01:06:16.307011+00', NULL, NULL, 28368887, NULL, '2027-01-03 01:06:16.307011+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (20, '01a2d915-386e-74a9-b84e-bfd429df79b9', 'chained', 3912047141850050093, 13, 0, false, 56, 0, 0, '2027-01-03 01:06:16.307026+00', NULL, NULL, 28368887, NULL, '2027-01-03 01:06:16.307026+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (18, '01a2d915-386d-7243-842e-9bcf0846647b', 'chained', 3912047141850050093, 13, 1, true, 56, 1, 0, '2027-01-03 01:06:16.306915+00', NULL, NULL, 28368887, 'responded 422', '2027-01-03 01:06:16.306915+00', NULL, '[{"at": "2027-01-03T01:06:17.956175+00:00", "error": "responded 422", "attempt": 1}]', false, true, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (25, '01a2d915-4066-7252-a63e-21d6289d171c', 'limited', NULL, NULL, 0, false, 52, 0, 0, '2027-01-03 01:06:18.39218+00', NULL, NULL, 0, NULL, '2027-01-03 01:06:18.39218+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (26, '01a2d915-4067-73ad-af6b-94402d809189', 'down', NULL, NULL, 0, false, 49, 0, 0, '2027-01-03 01:53:39.142552+00', NULL, NULL, 35662845, 'destination unreachable: connection refused', '2027-01-03 01:06:18.392206+00', NULL, NULL, false, false, 0, false, '2027-01-03 01:06:18.658951+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (27, '01a2d915-41c2-7608-a3ea-7c0a96c1e55b', 'crashing', NULL, NULL, 0, false, 52, 3, 0, '2027-01-03 01:06:18.69277+00', 'fixture', '2027-01-03 01:06:53.969133+00', 50570780, NULL, '2027-01-03 01:06:18.69277+00', NULL, '[{"at": "2027-01-03T01:06:21.878656+00:00", "error": "the lease of the last attempt ended without an outcome (process died or hung)", "attempt": 1}, {"at": "2027-01-03T01:06:24.007681+00:00", "error": "the lease of the last attempt ended without an outcome (process died or hung)", "attempt": 2}]', false, false, 2, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (28, '01a2d915-38ab-76dd-a951-799132308786', 'chained', -7196170306861064110, 18, 0, false, 58, 0, 5, '2027-01-03 01:06:24.102904+00', NULL, NULL, 0, NULL, '2027-01-03 01:06:24.102905+00', NULL, '[{"at": "2027-01-03T01:06:24.102886+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (91, '01a2d916-6f04-702d-8fd3-8cd2519bb37b', 'index', NULL, NULL, 1, false, 74, 1, 15, '2027-01-03 01:07:39.082751+00', NULL, NULL, 257978481, 'responded 422', '2027-01-03 01:07:39.082751+00', NULL, '[{"at": "2027-01-03T01:07:40.623498+00:00", "error": "responded 422", "attempt": 1}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (36, '01a2d915-8f2a-773d-91a6-74d9cabe93a4', 'customer-webhooks', NULL, NULL, 1, false, 231, 1, 0, '2027-01-03 01:06:38.512928+00', NULL, NULL, 65869623, 'endpoint b61beadf-c02a-4a3e-9c7b-6dfb98bf91d1: the endpoint is disabled.', '2027-01-03 01:06:38.512928+00', NULL, '[{"at": "2027-01-03T01:06:39.012309+00:00", "error": "endpoint b61beadf-c02a-4a3e-9c7b-6dfb98bf91d1: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'b61beadf-c02a-4a3e-9c7b-6dfb98bf91d1', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (38, '01a2d915-903b-7251-91a2-7388139291e4', 'customer-webhooks', NULL, NULL, 1, false, 229, 1, 0, '2027-01-03 01:06:38.78718+00', NULL, NULL, 65869623, 'endpoint 2158fcd6-1bd9-49b3-863c-ce2bda46d45c: the endpoint is disabled.', '2027-01-03 01:06:38.78718+00', NULL, '[{"at": "2027-01-03T01:06:39.012553+00:00", "error": "endpoint 2158fcd6-1bd9-49b3-863c-ce2bda46d45c: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, '2158fcd6-1bd9-49b3-863c-ce2bda46d45c', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (37, '01a2d915-8f97-76d8-adb7-3e5969dc6985', 'customer-webhooks', NULL, NULL, 0, false, 223, 1, 0, '2027-01-03 02:06:39.256777+00', NULL, NULL, 65869623, 'endpoint 8cf1b41d-6147-4326-96cd-4741df22c3c8: the server responded 410.', '2027-01-03 01:06:38.649456+00', NULL, '[{"at": "2027-01-03T01:06:39.256781+00:00", "error": "endpoint 8cf1b41d-6147-4326-96cd-4741df22c3c8: the server responded 410.", "attempt": 1}]', false, false, 0, false, '2027-01-03 01:06:39.25635+00', NULL, '8cf1b41d-6147-4326-96cd-4741df22c3c8', 'endpoint:8cf1b41d-6147-4326-96cd-4741df22c3c8', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (39, '01a2d915-9045-7088-96b7-6b5376d49ab9', 'customer-webhooks', NULL, NULL, 0, false, 229, 1, 0, '2027-01-03 02:06:39.257038+00', NULL, NULL, 65869623, 'endpoint 92906dbc-c66b-4fce-a53d-b3c13938e74b: the server responded 500.', '2027-01-03 01:06:38.792884+00', NULL, '[{"at": "2027-01-03T01:06:39.25704+00:00", "error": "endpoint 92906dbc-c66b-4fce-a53d-b3c13938e74b: the server responded 500.", "attempt": 1}]', false, false, 0, false, '2027-01-03 01:06:39.25635+00', NULL, '92906dbc-c66b-4fce-a53d-b3c13938e74b', 'endpoint:92906dbc-c66b-4fce-a53d-b3c13938e74b', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (40, '01a2d915-94cf-763f-931f-6f2b13211aa8', 'audited', -9210661910680325884, 4, 0, false, 24, 1, 0, '2027-01-03 01:06:39.983749+00', 'fixture', '2027-01-03 01:07:10.100515+00', 87074962, NULL, '2027-01-03 01:06:39.98375+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, true);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (41, '01a2d915-96e5-7402-ad90-d09635180b74', 'audited', -9210661910680325884, 4, 0, false, 24, 0, 0, '2027-01-03 01:06:40.488964+00', NULL, NULL, 0, NULL, '2027-01-03 01:06:40.488965+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (42, '01a2d915-973d-736a-81de-5611119fba8e', 'customer-webhooks-unsent', NULL, NULL, 0, false, 72, 0, 0, '2027-01-03 01:06:40.577784+00', NULL, NULL, 0, NULL, '2027-01-03 01:06:40.577784+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (43, '01a2d915-9779-73e9-abd2-68eaca405a92', 'customer-webhooks-fan-out', NULL, NULL, 0, false, 42, 0, 0, '2027-01-03 01:06:40.658374+00', NULL, NULL, 0, NULL, '2027-01-03 01:06:40.658374+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (44, '01a2d915-97a3-768f-a01d-af53cebce1e3', 'prices', NULL, NULL, 0, false, 60, 0, 0, '2027-01-03 01:06:40.71385+00', NULL, NULL, 0, NULL, '2027-01-03 01:06:40.713851+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (45, '01a2d915-993c-7102-93f4-02f79c72c861', 'provider', NULL, NULL, 0, false, 16643, 0, 0, '2027-01-03 01:06:41.126327+00', NULL, NULL, 0, NULL, '2027-01-03 01:06:41.126327+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (102, '01a2d916-6f79-764c-a8f8-b57149e8912e', 'index', NULL, NULL, 0, false, 78, 0, 19, '2027-01-03 01:07:40.913341+00', NULL, NULL, 0, NULL, '2027-01-03 01:07:40.913342+00', NULL, '[{"at": "2027-01-03T01:07:40.913306+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (105, '01a2d916-7080-70bd-90c2-3aaa210b0280', 'history', -4414593770471859024, 16, 0, false, 80, 0, 21, '2027-01-03 01:07:41.487131+00', NULL, NULL, 0, NULL, '2027-01-03 01:07:41.487132+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (103, '01a2d916-7030-745d-99e1-429ac1924de0', 'counter', NULL, NULL, 0, false, 72, 0, 20, '2027-01-03 01:07:41.160534+00', NULL, NULL, 0, NULL, '2027-01-03 01:07:41.160534+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (107, '01a2d916-7284-709c-969d-6aac46ba192b', 'history', 8725256272600926676, 20, 0, false, 70, 0, 22, '2027-01-03 01:07:41.859871+00', NULL, NULL, 0, NULL, '2027-01-03 01:07:41.859871+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (50, '01a2d915-f189-74eb-a9bc-afa845173e79', 'notices', NULL, NULL, 0, false, 155, 0, 0, '2027-01-03 01:07:03.69339+00', NULL, NULL, 0, NULL, '2027-01-03 01:07:03.69339+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (49, '01a2d915-eb84-706c-804b-29ce5f2f7f64', 'customer-webhooks', NULL, NULL, 1, false, 205, 1, 10, '2027-01-03 01:07:03.229028+00', NULL, NULL, 129331419, 'endpoint 182fff6c-b6dd-450d-8971-b144081979a1: retries exhausted after 1: the server responded 400.', '2027-01-03 01:07:02.164707+00', NULL, '[{"at": "2027-01-03T01:07:02.377279+00:00", "error": "endpoint 182fff6c-b6dd-450d-8971-b144081979a1: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-03T01:07:03.229031+00:00", "redrivenBy": "WebhooksModule"}, {"at": "2027-01-03T01:07:03.712736+00:00", "error": "endpoint 182fff6c-b6dd-450d-8971-b144081979a1: retries exhausted after 1: the server responded 400.", "attempt": 1}]', false, false, 0, false, NULL, '2027-01-03 01:07:03.229077+00', '182fff6c-b6dd-450d-8971-b144081979a1', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (53, '01a2d915-f8c1-7198-9aed-035cec947529', 'notices', NULL, NULL, 0, false, 151, 0, 0, '2027-01-03 01:07:05.541721+00', NULL, NULL, 0, NULL, '2027-01-03 01:07:05.541721+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (110, '01a2d916-8cac-711e-95ee-23a2e2675df3', 'unserved', NULL, NULL, 0, false, 66, 0, 0, '2027-01-03 01:07:43.418674+00', NULL, NULL, 0, NULL, '2027-01-03 01:07:43.418674+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (69, '01a2d916-11f8-77a0-968d-7f9b97e6f444', 'mails', NULL, NULL, 0, false, 21, 0, 0, '2027-01-03 01:07:12.018316+00', NULL, NULL, 0, NULL, '2027-01-03 01:07:12.018316+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (54, '01a2d915-fd62-735b-b18f-9e7b038b54c5', 'notices', NULL, NULL, 0, false, 109, 0, 0, '2027-01-03 01:07:06.730258+00', NULL, NULL, 0, NULL, '2027-01-03 01:07:06.730258+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (60, '01a2d916-0513-763e-b7f7-9c86a15d9a0c', 'customer-webhooks', NULL, NULL, 1, false, 203, 1, 0, '2027-01-03 01:07:08.700713+00', NULL, NULL, 210764281, 'endpoint 6b1b5acc-6e81-4fc9-9838-8d89f73483eb: the endpoint is disabled.', '2027-01-03 01:07:08.700714+00', NULL, '[{"at": "2027-01-03T01:07:08.943979+00:00", "error": "endpoint 6b1b5acc-6e81-4fc9-9838-8d89f73483eb: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, '6b1b5acc-6e81-4fc9-9838-8d89f73483eb', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (62, '01a2d916-0842-761e-a085-a2aa9846ff09', 'customer-webhooks', NULL, NULL, 1, false, 211, 1, 0, '2027-01-03 01:07:09.511608+00', NULL, NULL, 222316323, 'endpoint 6b1b5acc-6e81-4fc9-9838-8d89f73483eb: the endpoint is disabled.', '2027-01-03 01:07:09.511609+00', NULL, '[{"at": "2027-01-03T01:07:09.667966+00:00", "error": "endpoint 6b1b5acc-6e81-4fc9-9838-8d89f73483eb: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, '6b1b5acc-6e81-4fc9-9838-8d89f73483eb', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (58, '01a2d916-0214-74de-acce-0b2292c3cd79', 'customer-webhooks', NULL, NULL, 0, false, 213, 0, 14, '2027-01-03 01:07:15.595122+00', NULL, NULL, 199509490, 'endpoint 6e40113e-65d8-4797-bd4a-3d88c7867c96: retries exhausted after 1: the server responded 400.', '2027-01-03 01:07:07.941944+00', NULL, '[{"at": "2027-01-03T01:07:08.10688+00:00", "error": "endpoint 6e40113e-65d8-4797-bd4a-3d88c7867c96: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-03T01:07:15.595125+00:00", "redrivenBy": "WebhooksModule"}]', false, false, 0, false, NULL, '2027-01-03 01:07:15.595144+00', '6e40113e-65d8-4797-bd4a-3d88c7867c96', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (64, '01a2d916-0981-70db-a529-eabfc1c7e489', 'mails', NULL, NULL, 0, false, 17, 0, 0, '2027-01-03 01:07:09.827092+00', NULL, NULL, 0, NULL, '2027-01-03 01:07:09.827093+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (65, '01a2d916-099a-7331-a01a-636865d9b4ef', 'reports', NULL, NULL, 0, false, 20, 1, 0, '2027-01-03 02:07:11.664061+00', NULL, NULL, 226004957, 'responded 502', '2027-01-03 01:07:09.851143+00', NULL, '[{"at": "2027-01-03T01:07:11.664063+00:00", "error": "responded 502", "attempt": 1, "retryAfterMs": 3600000}]', false, false, 0, false, '2027-01-03 01:07:11.663748+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (67, '01a2d916-104e-745d-80fd-15a081bd804f', 'customer-webhooks', NULL, NULL, 0, false, 201, 0, 0, '2027-01-03 01:52:35.136197+00', NULL, NULL, 235742348, 'endpoint 4875fa23-b48f-4ccf-859d-b39f838ddac6: the endpoint could not be loaded: none of the "keys" of WebhooksModule opens its secret. Add the key that sealed it, or rotate the secret.', '2027-01-03 01:07:11.569879+00', NULL, NULL, false, false, 0, false, '2027-01-03 01:07:12.047264+00', NULL, '4875fa23-b48f-4ccf-859d-b39f838ddac6', 'endpoint:4875fa23-b48f-4ccf-859d-b39f838ddac6', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (70, '01a2d915-ffce-779c-b61e-6d97ca7978a3', 'customer-webhooks', NULL, NULL, 0, false, 206, 0, 13, '2027-01-03 01:07:14.775882+00', NULL, NULL, 0, NULL, '2027-01-03 01:07:14.775883+00', NULL, '[{"at": "2027-01-03T01:07:14.775861+00:00", "redrivenBy": "WebhooksModule"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (71, '01a2d916-2166-776c-b78a-b4834e0d5948', 'customer-webhooks-unsent', NULL, NULL, 0, false, 134, 0, 0, '2027-01-03 01:07:15.943707+00', NULL, NULL, 0, NULL, '2027-01-03 01:07:15.943707+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (72, '01a2d916-219e-71b8-9cff-868e60866852', 'customer-webhooks-fan-out', NULL, NULL, 0, false, 38, 0, 0, '2027-01-03 01:07:16.008218+00', NULL, NULL, 0, NULL, '2027-01-03 01:07:16.008219+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (73, '01a2d916-21f3-7276-af4a-824e666e8636', 'refunds', NULL, NULL, 0, false, 60, 0, 0, '2027-01-03 01:07:16.093729+00', NULL, NULL, 0, NULL, '2027-01-03 01:07:16.093729+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery_archive VALUES (3, '01a2d914-cf69-746a-952b-76c90a1f7215', 'memory', 1, '2027-01-03 01:05:49.93768+00', 'delivered', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (7, '01a2d914-d1b4-7278-be3e-2007632fc9d4', 'memory', 1, '2027-01-03 01:05:50.652461+00', 'discarded', '[{"at": "2027-01-03T01:05:50.343946+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (29, '01a2d915-8a92-7268-82c3-e587483b815b', 'audited', 2, '2027-01-03 01:06:39.597842+00', 'delivered', '[{"at": "2027-01-03T01:06:38.471792+00:00", "error": "responded 502", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (47, '01a2d915-dd3b-7708-9cb7-b7474c737f54', 'customer-webhooks', 1, '2027-01-03 01:07:01.584215+00', 'delivered', '[{"at": "2027-01-03T01:06:59.302124+00:00", "error": "endpoint 791cc4a7-d5f6-42f8-84a3-2ca8ba80b8e1: retries exhausted after 1: the server responded 401.", "attempt": 1}, {"at": "2027-01-03T01:07:01.011207+00:00", "redrivenBy": "WebhooksModule"}]');
INSERT INTO public.outbox_delivery_archive VALUES (52, '01a2d915-f4c9-75ee-82c1-d330f8732718', 'customer-webhooks', 1, '2027-01-03 01:07:06.851368+00', 'delivered', '[{"at": "2027-01-03T01:07:04.746823+00:00", "error": "endpoint 291cfac5-1ff9-4bb8-8732-d285f95ad0d0: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-03T01:07:05.387366+00:00", "redrivenBy": "WebhooksModule"}, {"at": "2027-01-03T01:07:05.565592+00:00", "error": "endpoint 291cfac5-1ff9-4bb8-8732-d285f95ad0d0: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-03T01:07:06.416103+00:00", "redrivenBy": "WebhooksModule"}]');
INSERT INTO public.outbox_delivery_archive VALUES (94, '01a2d916-6e1c-7731-a16e-568c1578e0df', 'index', -1, '2027-01-03 01:07:35.697358+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (95, '01a2d916-6f04-702d-8fd3-8cd2519bb37b', 'index', -1, '2027-01-03 01:07:35.824052+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (96, '01a2d916-6f3f-723b-b581-d1584cd58708', 'index', -1, '2027-01-03 01:07:35.891006+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (97, '01a2d916-6f79-764c-a8f8-b57149e8912e', 'index', -1, '2027-01-03 01:07:35.943345+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (99, '01a2d916-6fb0-7578-811d-30ea43cf83d3', 'counter', -1, '2027-01-03 01:07:35.992503+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (101, '01a2d916-6fea-7737-82c5-166353a851dc', 'history', -1, '2027-01-03 01:07:36.056469+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (92, '01a2d916-6f3f-723b-b581-d1584cd58708', 'index', 1, '2027-01-03 01:07:40.784167+00', 'discarded', '[{"at": "2027-01-03T01:07:40.623695+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (104, '01a2d916-7030-745d-99e1-429ac1924de0', 'counter', -1, '2027-01-03 01:07:36.124544+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (106, '01a2d916-7080-70bd-90c2-3aaa210b0280', 'history', -1, '2027-01-03 01:07:36.21212+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (108, '01a2d916-7284-709c-969d-6aac46ba192b', 'history', -1, '2027-01-03 01:07:36.741727+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (89, '01a2d916-7358-77d6-aa59-b37e1067fd84', 'loyalty', 1, '2027-01-03 01:07:42.272316+00', 'discarded', '[{"at": "2027-01-03T01:07:38.250091+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (109, '01a2d916-8735-737a-a191-8046c3044cf3', 'loyalty', 0, '2027-01-03 01:07:42.272408+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (128, '01a2d916-e1a8-74ff-a3eb-8fcee4e2ad36', 'mirror', -1, '2027-01-03 01:08:05.188573+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-03 01:05:50.651624+00', 'operator', 'discard', 'fixture', '{"aggregateId": "discarded"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (2, '2027-01-03 01:05:50.674637+00', 'operator', 'pause', 'fixture', '{"destination": "other"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (3, '2027-01-03 01:05:53.509449+00', 'operator', 'redrive', 'fixture', '{"aggregateId": "redriven"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (4, '2027-01-03 01:06:18.282916+00', 'operator', 'release', 'fixture', '{"aggregateId": "released"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (5, '2027-01-03 01:06:24.060657+00', 'operator', 'replay', 'fixture', '{"aggregateId": "replayed"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (6, '2027-01-03 01:06:40.445608+00', 'operator', 'erase', 'fixture', '{"events": 1, "inFlight": 1, "scheduled": 0, "undelivered": 1, "aggregateType": "order"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (7, '2027-01-03 01:06:56.44493+00', 'operator', 'pause', 'fixture', '{"destination": "notices"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (8, '2027-01-03 01:06:56.664011+00', 'operator', 'pause', 'fixture', '{"destination": "mails"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (9, '2027-01-03 01:07:01.011566+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["47"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (10, '2027-01-03 01:07:03.22928+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["49"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (11, '2027-01-03 01:07:05.387665+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["52"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (12, '2027-01-03 01:07:06.416351+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["52"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (13, '2027-01-03 01:07:14.744948+00', 'WebhooksModule', 'replay', 'the customer requested a retry', '{"eventIds": ["01a2d915-ffce-779c-b61e-6d97ca7978a3"], "destination": "customer-webhooks"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (14, '2027-01-03 01:07:15.595382+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["58"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (15, '2027-01-03 01:07:38.914564+00', 'operator', 'backfill', 'fixture', '{"types": ["article.published"], "destination": "index", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 4);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (16, '2027-01-03 01:07:39.751532+00', 'operator', 'backfill', 'fixture', '{"types": ["article.liked"], "destination": "counter", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (17, '2027-01-03 01:07:40.183826+00', 'operator', 'backfill', 'fixture', '{"hold": {"until": "2027-01-03T02:07:40.202684+00:00", "aggregateTypes": ["article"]}, "types": ["article.edited"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (18, '2027-01-03 01:07:40.784077+00', 'operator', 'discard', 'fixture', '{"aggregateId": "backfill-discarded"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (19, '2027-01-03 01:07:40.878086+00', 'operator', 'replay', 'fixture', '{"aggregateId": "backfill-replayed", "destination": "index"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (20, '2027-01-03 01:07:41.06411+00', 'operator', 'backfill', 'fixture', '{"types": ["article.liked"], "destination": "counter", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (21, '2027-01-03 01:07:41.357755+00', 'operator', 'backfill', 'fixture', '{"hold": {"until": "2027-01-03T02:07:41.364427+00:00", "aggregateTypes": ["article"]}, "types": ["article.edited"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (22, '2027-01-03 01:07:41.671674+00', 'operator', 'backfill', 'fixture', '{"types": ["article.moved"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z", "allowOutOfOrder": true}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (26, '2027-01-03 01:08:06.897778+00', 'operator', 'replay', 'retention hold', '{"hold": {"until": "2027-01-03T02:08:06.928957+00:00", "aggregateTypes": ["held-by-replay"]}, "aggregateId": "held-by-replay", "destination": "registry"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (24, '2027-01-03 01:07:42.235527+00', 'operator', 'application-cancel', 'fixture', '{"type": "article.rewarded", "dueAt": "2076-12-21T01:07:42.061936+00:00", "eventId": "0311f9b1-1f61-73dc-88f9-be427929ae55", "aggregateId": "retired-scheduled", "destinations": ["loyalty"], "emittedEpoch": 1798938462.062380, "aggregateType": "article"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (23, '2027-01-03 01:07:42.222249+00', 'operator', 'retire', 'fixture', '{"destination": "loyalty"}', 4);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (25, '2027-01-03 01:07:43.589682+00', 'operator', 'pause', 'fixture', '{"destination": "unserved"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (27, '2027-01-03 01:08:07.136648+00', 'operator', 'replay', 'retention hold', '{"aggregateId": "hold-released", "destination": "registry"}', 3);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (28, '2027-01-03 01:08:08.807738+00', 'operator', 'backfill', 'retention hold', '{"hold": {"until": "2027-01-03T02:08:08.846969+00:00", "aggregateTypes": ["held-by-backfill"]}, "types": ["held-by-backfill.changed"], "destination": "mirror"}', 1);
INSERT INTO public.outbox_delivery_relay VALUES (1, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.outbox_destination VALUES ('other', 1, '2027-01-03 01:05:51.155924+00', 'connection refused', '2027-01-03 01:05:50.674418+00', 'operator', 'fixture', 0, NULL, '2027-01-03 01:05:50.172832+00', '2027-01-03 01:05:50.172832+00', 1, NULL, true, NULL, NULL, '2027-01-03 01:06:15.640378+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 4, '2027-01-03 01:07:07.923842+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:07:34.959423+00', true);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks-fan-out', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 13, '2027-01-03 01:07:12.866918+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:07:34.959423+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks-unsent', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:07:34.959423+00', false);
INSERT INTO public.outbox_destination VALUES ('notices', 0, '1970-01-01 00:00:00+00', NULL, '2027-01-03 01:06:56.444733+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:07:34.959423+00', false);
INSERT INTO public.outbox_destination VALUES ('memory', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 3, '2027-01-03 01:05:51.01366+00', '2027-01-03 01:05:50.14113+00', '2027-01-03 01:05:50.14113+00', 1, NULL, false, NULL, NULL, NULL, false);
INSERT INTO public.outbox_destination VALUES ('limited', 0, '2027-01-03 02:06:18.533796+00', NULL, NULL, NULL, NULL, 1, '2027-01-03 01:06:19.658177+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:06:37.137481+00', false);
INSERT INTO public.outbox_destination VALUES ('chained', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 2, '2027-01-03 01:06:19.073857+00', '2027-01-03 01:06:17.886585+00', '2027-01-03 01:06:17.886585+00', 1, NULL, false, NULL, NULL, '2027-01-03 01:06:37.137481+00', false);
INSERT INTO public.outbox_destination VALUES ('down', 1, '2027-01-03 01:53:39.103166+00', 'connection refused', NULL, NULL, NULL, 0, NULL, '2027-01-03 01:06:18.613303+00', '2027-01-03 01:06:18.613303+00', 1, NULL, true, NULL, NULL, '2027-01-03 01:06:37.137481+00', false);
INSERT INTO public.outbox_destination VALUES ('crashing', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:06:37.137481+00', false);
INSERT INTO public.outbox_destination VALUES ('later', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:06:37.137481+00', false);
INSERT INTO public.outbox_destination VALUES ('audited', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 1, '2027-01-03 01:06:40.625407+00', NULL, '2027-01-03 01:06:38.335083+00', 0, NULL, false, NULL, NULL, '2027-01-03 01:06:55.842361+00', false);
INSERT INTO public.outbox_destination VALUES ('provider', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:06:55.842361+00', false);
INSERT INTO public.outbox_destination VALUES ('prices', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:06:55.842361+00', false);
INSERT INTO public.outbox_destination VALUES ('mails', 0, '1970-01-01 00:00:00+00', NULL, '2027-01-03 01:06:56.663551+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:07:34.959423+00', false);
INSERT INTO public.outbox_destination VALUES ('refunds', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:07:34.959423+00', false);
INSERT INTO public.outbox_destination VALUES ('reports', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, '2027-01-03 01:07:11.582855+00', '2027-01-03 01:07:11.582855+00', 1, NULL, false, NULL, NULL, '2027-01-03 01:07:34.959423+00', false);
INSERT INTO public.outbox_destination VALUES ('open', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 1, '2027-01-03 01:07:12.898191+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:07:34.959423+00', false);
INSERT INTO public.outbox_destination VALUES ('welcome', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 1, '2027-01-03 01:07:13.14006+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:07:34.959423+00', false);
INSERT INTO public.outbox_destination VALUES ('loyalty', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:07:43.016559+00', false);
INSERT INTO public.outbox_destination VALUES ('site', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 14, '2027-01-03 01:07:39.642077+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:07:43.016559+00', false);
INSERT INTO public.outbox_destination VALUES ('counter', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 1, '2027-01-03 01:07:41.622001+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:07:43.016559+00', false);
INSERT INTO public.outbox_destination VALUES ('history', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 2, '2027-01-03 01:07:41.636902+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:07:43.016559+00', false);
INSERT INTO public.outbox_destination VALUES ('index', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 2, '2027-01-03 01:07:41.649503+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:07:43.016559+00', false);
INSERT INTO public.outbox_destination VALUES ('unserved', 0, '1970-01-01 00:00:00+00', NULL, '2027-01-03 01:07:43.589492+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:08:04.603175+00', false);
INSERT INTO public.outbox_destination VALUES ('mirror', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:08:55.850496+00', false);
INSERT INTO public.outbox_destination VALUES ('registry', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 12, '2027-01-03 01:08:07.730241+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-03 01:08:55.850496+00', false);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:92906dbc-c66b-4fce-a53d-b3c13938e74b', 'endpoint', '92906dbc-c66b-4fce-a53d-b3c13938e74b', 0, '1970-01-01 00:00:00+00', 'the server responded 500.', '2027-01-03 01:06:39.217152+00', '2027-01-03 01:06:39.217152+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:8cf1b41d-6147-4326-96cd-4741df22c3c8', 'endpoint', '8cf1b41d-6147-4326-96cd-4741df22c3c8', 0, '1970-01-01 00:00:00+00', 'the server responded 410.', '2027-01-03 01:06:39.241177+00', '2027-01-03 01:06:39.241177+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:791cc4a7-d5f6-42f8-84a3-2ca8ba80b8e1', 'endpoint', '791cc4a7-d5f6-42f8-84a3-2ca8ba80b8e1', 0, '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-03 01:06:59.216051+00', 0, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:182fff6c-b6dd-450d-8971-b144081979a1', 'endpoint', '182fff6c-b6dd-450d-8971-b144081979a1', 0, '1970-01-01 00:00:00+00', 'the server responded 400.', '2027-01-03 01:07:03.705623+00', '2027-01-03 01:07:03.705623+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:291cfac5-1ff9-4bb8-8732-d285f95ad0d0', 'endpoint', '291cfac5-1ff9-4bb8-8732-d285f95ad0d0', 0, '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-03 01:07:05.559724+00', 0, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:6e40113e-65d8-4797-bd4a-3d88c7867c96', 'endpoint', '6e40113e-65d8-4797-bd4a-3d88c7867c96', 0, '1970-01-01 00:00:00+00', 'the server responded 400.', '2027-01-03 01:07:08.085642+00', '2027-01-03 01:07:08.085642+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:4875fa23-b48f-4ccf-859d-b39f838ddac6', 'endpoint', '4875fa23-b48f-4ccf-859d-b39f838ddac6', 1, '2027-01-03 01:52:35.125004+00', 'the endpoint could not be loaded: none of the "keys" of WebhooksModule opens its secret. Add the key that sealed it, or rotate the secret.', '2027-01-03 01:07:12.025569+00', '2027-01-03 01:07:12.025569+00', 1, -1, true, NULL, NULL);
INSERT INTO public.outbox_event_dedupe VALUES ('\x47a4d1d93c5ec99ee0f90a4ecdb59925c265e6795fcdb2e4528dd2a9117789d0', '{01a2d915-38f0-71fb-845f-06f335a6579f}', '2076-12-21 01:06:16.471961+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x62ff558dfbea0fcbc15d4df50cf8683d7e78a339152b99c9ed6122171cc35367', '{0311f9af-ef28-7ea9-afe6-a0f51b67ce88}', '2076-12-21 01:06:24.177646+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xa35d74c8be087ce263930ab7db57223050f725bc0922fe3f4fa0846a766608e8', '{}', '2027-01-04 01:06:40.514899+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x5a066605b646a2384c0aa994fc08063d048691891281f4200bb7c419cbde9f48', '{}', '2027-01-04 01:06:40.514899+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xe0d23f1cdc491b1bf93bec9ef8f79a6ff478420622fd3c59e04d576ac4b1d6d8', '{01a2d915-993c-7102-93f4-02f79c72c861}', '2027-02-02 01:06:41.125688+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x868d00e9c423d42d7270b8a9621f540a4fa33fec162dcc0a3c8be857b66cc703', '{}', '2027-01-04 01:07:15.841161+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xc3157dab19f2ad103a85ffaa6a6b0015947c45202c1702f3516921009ebc70d0', '{}', '2027-01-04 01:07:15.841161+00');
INSERT INTO public.outbox_event_legacy VALUES ('01a2d914-b65d-74aa-a199-a4738a2368ad', 'order', 'done-delete', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-delete"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-03 01:05:43.086627+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d914-c368-701b-8717-7e9aa882c350', 'order', 'done-keep', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-keep"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-03 01:05:46.365923+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d914-cf69-746a-952b-76c90a1f7215', 'order', 'done-archive', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-archive"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-03 01:05:49.422345+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d914-d1b4-7278-be3e-148c395b855c', 'order', 'retrying', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "retrying"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-03 01:05:50.033776+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d914-d1b4-7278-be3e-18e2c95799ea', 'order', 'deferred', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "deferred"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-03 01:05:50.03386+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d914-d1b4-7278-be3e-1c818cb4d771', 'order', 'dead', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "dead"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-03 01:05:50.033872+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d914-d1b4-7278-be3e-2007632fc9d4', 'order', 'discarded', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "discarded"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-03 01:05:50.033881+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d914-d1b5-75da-89c1-49d658c536bc', 'order', 'redriven', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "redriven"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-03 01:05:50.033891+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d914-d1b9-7326-8dbc-c4857f34da99', 'order', 'dead', 'order.step', '{"note": "Größe 😀", "step": 2, "orderId": "dead"}', '{"tenant": "a"}', 1, 2, '{memory}', '2027-01-03 01:05:50.033901+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d914-d1de-7089-a731-615b57dbba33', 'order', 'unreachable', 'order.noted', '{"note": "Größe 😀", "step": 1, "orderId": "unreachable"}', '{"tenant": "a"}', 1, NULL, '{other}', '2027-01-03 01:05:50.048931+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d914-defa-754f-87fc-9b8ad4a395df', 'order', 'leased', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "leased"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-03 01:05:53.404203+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d914-df7a-77ed-8b39-f5398b443db1', 'order', 'pending', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "pending"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-03 01:05:53.534918+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d914-df7a-77ed-8b39-f92140a22d9c', 'order', 'pending', 'order.step', '{"note": "Größe 😀", "step": 2, "orderId": "pending"}', '{"tenant": "a"}', 1, 2, '{memory}', '2027-01-03 01:05:53.535029+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d914-df7b-74d0-8ff8-2c51c1982278', 'order', 'paused', 'order.noted', '{"note": "Größe 😀", "step": 1, "orderId": "paused"}', '{"tenant": "a"}', 1, NULL, '{other}', '2027-01-03 01:05:53.535037+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-3793-74ff-a7d3-0045035bb77a', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-03 01:06:16.171051+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-37b5-700a-bedc-9b3d27104c25', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 2, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 2, '{chained}', '2027-01-03 01:06:16.17129+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-37b6-750a-99e0-70981e207ce7', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 3, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 3, '{chained}', '2027-01-03 01:06:16.171298+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-386d-7243-842e-9bcf0846647b', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-03 01:06:16.307037+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-386e-74a9-b84e-bb5e7d434eb6', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 2, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 2, '{chained}', '2027-01-03 01:06:16.307074+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-386e-74a9-b84e-bfd429df79b9', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 3, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 3, '{chained}', '2027-01-03 01:06:16.307081+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-38a0-712b-9571-7e0e0f1ffd5d', 'order', 'released', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "released"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-03 01:06:16.387453+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-38ab-76dd-a951-799132308786', 'order', 'replayed', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "replayed"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-03 01:06:16.387514+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-38f0-71fb-845f-06f335a6579f', 'order', 'deduplicated', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "deduplicated"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-03 01:06:16.475769+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-4066-7252-a63e-1ea36f4b6c9c', 'order', 'limited', 'order.limited', '{"note": "Größe 😀", "step": 1, "orderId": "limited"}', '{"tenant": "a"}', 1, NULL, '{limited}', '2027-01-03 01:06:18.39223+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-4066-7252-a63e-21d6289d171c', 'order', 'limited', 'order.limited', '{"note": "Größe 😀", "step": 2, "orderId": "limited"}', '{"tenant": "a"}', 1, NULL, '{limited}', '2027-01-03 01:06:18.392713+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-4067-73ad-af6b-94402d809189', 'order', 'down', 'order.down', '{"note": "Größe 😀", "step": 1, "orderId": "down"}', '{"tenant": "a"}', 1, NULL, '{down}', '2027-01-03 01:06:18.392746+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-41c2-7608-a3ea-7c0a96c1e55b', 'order', 'suspect', 'order.crashing', '{"note": "Größe 😀", "step": 1, "orderId": "suspect"}', '{"tenant": "a"}', 1, NULL, '{crashing}', '2027-01-03 01:06:18.692867+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-8a92-7268-82c3-e587483b815b', 'order', 'recovered', 'order.audited', '{"id": "recovered"}', '{}', 1, 1, '{audited}', '2027-01-03 01:06:37.347966+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-8ad2-739d-acfc-df8d2231107b', 'invoice', 'invoice-rotated', 'invoice.paid', '{"id": "invoice-rotated", "tenant": "rotated"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-03 01:06:37.39875+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-8b00-746c-949b-b78c32cf1175', 'invoice', 'invoice-disabled', 'invoice.paid', '{"id": "invoice-disabled", "tenant": "disabled"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-03 01:06:37.443757+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-8b30-7453-84e7-ca3b5bbdcfcf', 'invoice', 'invoice-enabled', 'invoice.paid', '{"id": "invoice-enabled", "tenant": "enabled"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-03 01:06:37.500006+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-8b63-70aa-977e-a4e9597b32cd', 'invoice', 'invoice-failing', 'invoice.paid', '{"id": "invoice-failing", "tenant": "failing"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-03 01:06:37.54996+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-8b8e-766d-b566-9ea4835d503a', 'invoice', 'invoice-gone', 'invoice.paid', '{"id": "invoice-gone", "tenant": "gone"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-03 01:06:37.583955+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-f8c1-7198-9aed-035cec947529', 'webhook-endpoint', '291cfac5-1ff9-4bb8-8732-d285f95ad0d0', 'webhook.endpoint-failing', '{"url": "http://127.0.0.1:42645/mended", "tenant": "mended", "endpointId": "291cfac5-1ff9-4bb8-8732-d285f95ad0d0", "failingSince": "2027-01-02T23:07:04.788Z"}', '{"causation-id": "01a2d915-f36d-761b-9fa0-c1415d465da5", "correlation-id": "291cfac5-1ff9-4bb8-8732-d285f95ad0d0", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2027-01-03 01:07:05.541957+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-8e7b-763f-bf11-97d828c288ae', 'invoice', 'invoice-rotated', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-03T01:06:37.398Z\",\"data\":{\"id\":\"invoice-rotated\",\"note\":\"Größe 😀\"}}", "endpointId": "6c347b8f-2537-4f9c-8574-cd53e5223010", "aggregateId": "invoice-rotated"}', '{"causation-id": "01a2d915-8ad2-739d-acfc-df8d2231107b", "correlation-id": "6c347b8f-2537-4f9c-8574-cd53e5223010", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"53082f941a590fd0561ae8ea0aa2e701\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-03 01:06:38.376183+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-8f2a-773d-91a6-74d9cabe93a4', 'invoice', 'invoice-disabled', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-03T01:06:37.443Z\",\"data\":{\"id\":\"invoice-disabled\",\"note\":\"Größe 😀\"}}", "endpointId": "b61beadf-c02a-4a3e-9c7b-6dfb98bf91d1", "aggregateId": "invoice-disabled"}', '{"causation-id": "01a2d915-8b00-746c-949b-b78c32cf1175", "correlation-id": "b61beadf-c02a-4a3e-9c7b-6dfb98bf91d1", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"ccdeeaa1e4ecb617df9879a13f27073d\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-03 01:06:38.52358+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-8f97-76d8-adb7-3e5969dc6985', 'invoice', 'invoice-gone', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-03T01:06:37.583Z\",\"data\":{\"id\":\"invoice-gone\",\"note\":\"Größe 😀\"}}", "endpointId": "8cf1b41d-6147-4326-96cd-4741df22c3c8", "aggregateId": "invoice-gone"}', '{"causation-id": "01a2d915-8b8e-766d-b566-9ea4835d503a", "correlation-id": "8cf1b41d-6147-4326-96cd-4741df22c3c8", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"60d1db665f68ddb93eb96ddda0fea0eb\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-03 01:06:38.649632+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-903b-7251-91a2-7388139291e4', 'invoice', 'invoice-enabled', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-03T01:06:37.500Z\",\"data\":{\"id\":\"invoice-enabled\",\"note\":\"Größe 😀\"}}", "endpointId": "2158fcd6-1bd9-49b3-863c-ce2bda46d45c", "aggregateId": "invoice-enabled"}', '{"causation-id": "01a2d915-8b30-7453-84e7-ca3b5bbdcfcf", "correlation-id": "2158fcd6-1bd9-49b3-863c-ce2bda46d45c", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"8cfd069dd329538820eece973954478b\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-03 01:06:38.787706+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-9045-7088-96b7-6b5376d49ab9', 'invoice', 'invoice-failing', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-03T01:06:37.549Z\",\"data\":{\"id\":\"invoice-failing\",\"note\":\"Größe 😀\"}}", "endpointId": "92906dbc-c66b-4fce-a53d-b3c13938e74b", "aggregateId": "invoice-failing"}', '{"causation-id": "01a2d915-8b63-70aa-977e-a4e9597b32cd", "correlation-id": "92906dbc-c66b-4fce-a53d-b3c13938e74b", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"36a380590931c17fcdf484669aa91d94\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-03 01:06:38.798024+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-91d9-7570-84cb-2bd22ccd745b', 'webhook-endpoint', '8cf1b41d-6147-4326-96cd-4741df22c3c8', 'webhook.endpoint-disabled', '{"url": "http://127.0.0.1:38049/gone", "reason": "gone", "tenant": "gone", "endpointId": "8cf1b41d-6147-4326-96cd-4741df22c3c8"}', '{"causation-id": "01a2d915-8b8e-766d-b566-9ea4835d503a", "correlation-id": "8cf1b41d-6147-4326-96cd-4741df22c3c8", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{}', '2027-01-03 01:06:39.20161+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-96e5-7402-ad90-d09635180b74', 'order', 'erased', 'order.audited', '{"id": "erased", "step": 2}', '{}', 1, 2, '{audited}', '2027-01-03 01:06:40.491667+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-973d-736a-81de-5611119fba8e', 'webhook-endpoint', '2158fcd6-1bd9-49b3-863c-ce2bda46d45c', 'webhook.endpoint-changed', '{"change": "enabled", "endpointId": "2158fcd6-1bd9-49b3-863c-ce2bda46d45c"}', '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-03 01:06:40.577953+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-9779-73e9-abd2-68eaca405a92', 'invoice', 'invoice-queued', 'invoice.paid', '{"id": "invoice-queued", "tenant": "rotated"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-03 01:06:40.658513+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-97a3-768f-a01d-af53cebce1e3', 'item', 'priced', 'item.priced', '{"at": "1970-01-01T00:00:00.000Z", "id": "priced", "cents": 12.5}', '{}', 1, NULL, '{prices}', '2027-01-03 01:06:40.714001+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-993c-7102-93f4-02f79c72c861', 'inbox.provider', 'large-request', 'inbox.provider.paid', '{"id": "large-request", "type": "paid", "source": "HTTP", "headers": {}, "payload": {"id": "large-request", "data": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"}, "version": 1, "stablePath": ["data"], "stableContent": {"contentDigest": "ea9708af3469073b9e8d5b2e27b863d73eae50b47fe0a3585cc5e1231cf158da"}}', '{}', 1, NULL, '{provider}', '2027-01-03 01:06:41.126441+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-d78b-72ca-bece-3f0f12ea1336', 'invoice', 'invoice-logged', 'invoice.paid', '{"id": "invoice-logged", "tenant": "logged"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-03 01:06:57.081477+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-dd3b-7708-9cb7-b7474c737f54', 'invoice', 'invoice-logged', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-03T01:06:57.081Z\",\"data\":{\"id\":\"invoice-logged\"}}", "endpointId": "791cc4a7-d5f6-42f8-84a3-2ca8ba80b8e1", "aggregateId": "invoice-logged"}', '{"causation-id": "01a2d915-d78b-72ca-bece-3f0f12ea1336", "correlation-id": "791cc4a7-d5f6-42f8-84a3-2ca8ba80b8e1", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"621670631ca6274fb0c874a46497da05\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-03 01:06:58.509761+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-ea4b-7537-9b00-700508deeefe', 'invoice', 'invoice-reported', 'invoice.paid', '{"id": "invoice-reported", "tenant": "reported"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-03 01:07:01.837345+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-eb84-706c-804b-29ce5f2f7f64', 'invoice', 'invoice-reported', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-03T01:07:01.837Z\",\"data\":{\"id\":\"invoice-reported\"}}", "endpointId": "182fff6c-b6dd-450d-8971-b144081979a1", "aggregateId": "invoice-reported"}', '{"causation-id": "01a2d915-ea4b-7537-9b00-700508deeefe", "correlation-id": "182fff6c-b6dd-450d-8971-b144081979a1", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"201de8d8d7b0f5601825adbd14b2d94e\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-03 01:07:02.164921+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-f189-74eb-a9bc-afa845173e79', 'webhook-endpoint', '182fff6c-b6dd-450d-8971-b144081979a1', 'webhook.endpoint-failing', '{"url": "http://127.0.0.1:42645/reported", "tenant": "reported", "endpointId": "182fff6c-b6dd-450d-8971-b144081979a1", "failingSince": "2027-01-02T23:07:02.492Z"}', '{"causation-id": "01a2d915-ea4b-7537-9b00-700508deeefe", "correlation-id": "182fff6c-b6dd-450d-8971-b144081979a1", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2027-01-03 01:07:03.693511+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-f36d-761b-9fa0-c1415d465da5', 'invoice', 'invoice-mended', 'invoice.paid', '{"id": "invoice-mended", "tenant": "mended"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-03 01:07:04.182831+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-f4c9-75ee-82c1-d330f8732718', 'invoice', 'invoice-mended', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-03T01:07:04.182Z\",\"data\":{\"id\":\"invoice-mended\"}}", "endpointId": "291cfac5-1ff9-4bb8-8732-d285f95ad0d0", "aggregateId": "invoice-mended"}', '{"causation-id": "01a2d915-f36d-761b-9fa0-c1415d465da5", "correlation-id": "291cfac5-1ff9-4bb8-8732-d285f95ad0d0", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"027088b91571515b889624764f165e89\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-03 01:07:04.530137+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-7030-745d-99e1-429ac1924de0', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-03 01:07:36.124544+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-fd62-735b-b18f-9e7b038b54c5', 'webhook-endpoint', '291cfac5-1ff9-4bb8-8732-d285f95ad0d0', 'webhook.endpoint-recovered', '{"url": "http://127.0.0.1:42645/mended", "tenant": "mended", "endpointId": "291cfac5-1ff9-4bb8-8732-d285f95ad0d0"}', '{"causation-id": "01a2d915-f36d-761b-9fa0-c1415d465da5", "correlation-id": "291cfac5-1ff9-4bb8-8732-d285f95ad0d0", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2027-01-03 01:07:06.7305+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-fee6-7008-bcee-277c16a1084d', 'invoice', 'invoice-resent', 'invoice.paid', '{"id": "invoice-resent", "tenant": "resent"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-03 01:07:07.112184+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d915-ffce-779c-b61e-6d97ca7978a3', 'invoice', 'invoice-resent', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-03T01:07:07.112Z\",\"data\":{\"id\":\"invoice-resent\"}}", "endpointId": "eef402ca-a30f-4338-a9ab-04ff559ea46e", "aggregateId": "invoice-resent"}', '{"causation-id": "01a2d915-fee6-7008-bcee-277c16a1084d", "correlation-id": "eef402ca-a30f-4338-a9ab-04ff559ea46e", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"097e48942510ec11d7c97c136c248f0f\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-03 01:07:07.347562+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-013a-739d-80c4-1c404f1727a2', 'invoice', 'invoice-unsubscribed', 'invoice.paid', '{"id": "invoice-unsubscribed", "tenant": "unsubscribed"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-03 01:07:07.708804+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-0214-74de-acce-0b2292c3cd79', 'invoice', 'invoice-unsubscribed', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-03T01:07:07.708Z\",\"data\":{\"id\":\"invoice-unsubscribed\"}}", "endpointId": "6e40113e-65d8-4797-bd4a-3d88c7867c96", "aggregateId": "invoice-unsubscribed"}', '{"causation-id": "01a2d916-013a-739d-80c4-1c404f1727a2", "correlation-id": "6e40113e-65d8-4797-bd4a-3d88c7867c96", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"9ad4625f029f88199bc94b9ff0ad4dbd\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-03 01:07:07.94203+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-03f9-73ee-8cf1-7fb16a99a1c0', 'invoice', 'invoice-skipped', 'invoice.paid', '{"id": "invoice-skipped", "tenant": "skipping"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-03 01:07:08.412132+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-0513-763e-b7f7-9c86a15d9a0c', 'invoice', 'invoice-skipped', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-03T01:07:08.412Z\",\"data\":{\"id\":\"invoice-skipped\"}}", "endpointId": "6b1b5acc-6e81-4fc9-9838-8d89f73483eb", "aggregateId": "invoice-skipped"}', '{"causation-id": "01a2d916-03f9-73ee-8cf1-7fb16a99a1c0", "correlation-id": "6b1b5acc-6e81-4fc9-9838-8d89f73483eb", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"30a38ac5dd77c3783b536457c6e54b0c\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-03 01:07:08.70086+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-0664-7583-b677-f3fb93813b85', 'invoice', 'invoice-not-skipped', 'invoice.paid', '{"id": "invoice-not-skipped", "tenant": "skipping"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-03 01:07:09.030033+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-0842-761e-a085-a2aa9846ff09', 'invoice', 'invoice-not-skipped', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-03T01:07:09.030Z\",\"data\":{\"id\":\"invoice-not-skipped\"}}", "endpointId": "6b1b5acc-6e81-4fc9-9838-8d89f73483eb", "aggregateId": "invoice-not-skipped"}', '{"causation-id": "01a2d916-0664-7583-b677-f3fb93813b85", "correlation-id": "6b1b5acc-6e81-4fc9-9838-8d89f73483eb", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"d661352aff0dec6edb600efb9c30c1bc\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-03 01:07:09.5117+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-0969-72ec-b8b8-0ab196335a23', 'user', 'cause', 'user.registered', '{"id": "cause"}', '{}', 1, NULL, '{open}', '2027-01-03 01:07:09.803334+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-0981-70db-a529-eabfc1c7e489', 'mail', 'untraced', 'mail.requested', '{"id": "untraced"}', '{"causation-id": "foreign", "correlation-id": "foreign", "outbox-sensitive": "[[\"outbox:origin\",\"?\"]]"}', 1, NULL, '{mails}', '2027-01-03 01:07:09.827269+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-099a-7331-a01a-636865d9b4ef', 'report', 'retry-after', 'report.exported', '{"id": "retry-after"}', '{}', 1, NULL, '{reports}', '2027-01-03 01:07:09.851314+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-0f65-764d-bf09-65906b43102e', 'invoice', 'invoice-sealed', 'invoice.paid', '{"id": "invoice-sealed", "tenant": "sealed"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-03 01:07:11.334972+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-104e-745d-80fd-15a081bd804f', 'invoice', 'invoice-sealed', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-03T01:07:11.334Z\",\"data\":{\"id\":\"invoice-sealed\"}}", "endpointId": "4875fa23-b48f-4ccf-859d-b39f838ddac6", "aggregateId": "invoice-sealed"}', '{"causation-id": "01a2d916-0f65-764d-bf09-65906b43102e", "correlation-id": "4875fa23-b48f-4ccf-859d-b39f838ddac6", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"c64d2b8cee232be39a080511a26d72a5\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-03 01:07:11.569974+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-10e2-72db-96ca-4fbb31b7ce19', 'account', 'caused', 'account.opened', '{"id": "caused"}', '{"causation-id": "01a2d916-0969-72ec-b8b8-0ab196335a23", "correlation-id": "01a2d916-0969-72ec-b8b8-0ab196335a23", "outbox-sensitive": "[[\"outbox:origin\",\"6f5cee0c82f0c4e18f8055d30033933c\"]]"}', 1, NULL, '{welcome}', '2027-01-03 01:07:11.716815+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-11f8-77a0-968d-7f9b97e6f444', 'mail', 'caused-twice', 'mail.requested', '{"id": "caused-twice"}', '{"causation-id": "01a2d916-10e2-72db-96ca-4fbb31b7ce19", "correlation-id": "01a2d916-0969-72ec-b8b8-0ab196335a23", "outbox-sensitive": "[[\"outbox:origin\",\"6f5cee0c82f0c4e18f8055d30033933c\",\"ca68d4ee486c5ea82044f83a45848208\"]]"}', 1, NULL, '{mails}', '2027-01-03 01:07:12.018441+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-2166-776c-b78a-b4834e0d5948', 'webhook-endpoint', '6b1b5acc-6e81-4fc9-9838-8d89f73483eb', 'webhook.endpoint-changed', '{"change": "enabled", "sinceMs": 1798938429511, "perSecond": 100, "endpointId": "6b1b5acc-6e81-4fc9-9838-8d89f73483eb", "discardSkipped": true}', '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-03 01:07:15.943874+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-219e-71b8-9cff-868e60866852', 'invoice', 'invoice-early', 'invoice.paid', '{"id": "invoice-early", "tenant": "late"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-03 01:07:16.008376+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-21f3-7276-af4a-824e666e8636', 'refund', 'parsed', 'refund.issued', '{"at": "1970-01-01T00:00:00.000Z", "id": "parsed", "cents": 1250}', '{}', 1, NULL, '{refunds}', '2027-01-03 01:07:16.093889+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-6e1c-7731-a16e-568c1578e0df', 'article', 'backfilled', 'article.published', '{"id": "backfilled", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-03 01:07:35.697358+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-6f04-702d-8fd3-8cd2519bb37b', 'article', 'backfill-dead', 'article.published', '{"id": "backfill-dead", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-03 01:07:35.824052+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-6f3f-723b-b581-d1584cd58708', 'article', 'backfill-discarded', 'article.published', '{"id": "backfill-discarded", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-03 01:07:35.891006+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-6f79-764c-a8f8-b57149e8912e', 'article', 'backfill-replayed', 'article.published', '{"id": "backfill-replayed", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-03 01:07:35.943345+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-6fb0-7578-811d-30ea43cf83d3', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-03 01:07:35.992503+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-6fea-7737-82c5-166353a851dc', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, 1, '{site}', '2027-01-03 01:07:36.056469+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-7080-70bd-90c2-3aaa210b0280', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, 2, '{site}', '2027-01-03 01:07:36.21212+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-7122-772f-b603-7be33a916226', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 3}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-03 01:07:36.358564+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-717a-70fb-b1c8-97743724430c', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 3}', '{"tenant": "a"}', 1, 3, '{site}', '2027-01-03 01:07:36.448771+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-71ff-7088-af84-2f9c6353aca2', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 4}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-03 01:07:36.577389+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-724a-76b4-b666-c9e7cfe3b045', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 4}', '{"tenant": "a"}', 1, 4, '{site}', '2027-01-03 01:07:36.662451+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-7284-709c-969d-6aac46ba192b', 'article', 'overtaken', 'article.moved', '{"id": "overtaken", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, 1, '{site}', '2027-01-03 01:07:36.741727+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-72d5-722b-b568-d1cea67dd264', 'article', 'overtaken', 'article.moved', '{"id": "overtaken", "to": ["site", "history"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, 2, '{site,history}', '2027-01-03 01:07:36.807234+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-7358-77d6-aa59-b37e1067fd84', 'article', 'retired-dead', 'article.rewarded', '{"id": "retired-dead", "to": ["loyalty"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{loyalty}', '2027-01-03 01:07:36.944403+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-8735-737a-a191-8046c3044cf3', 'article', 'retired-pending', 'article.rewarded', '{"id": "retired-pending", "to": ["loyalty"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{loyalty}', '2027-01-03 01:07:42.00797+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-8cac-711e-95ee-23a2e2675df3', 'article', 'unserved', 'article.rewarded', '{"id": "unserved", "to": ["unserved"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{unserved}', '2027-01-03 01:07:43.418865+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-e120-75c9-92a3-cdb98cdfc8a8', 'held-by-replay', 'held-by-replay', 'held-by-replay.changed', '{"id": "held-by-replay"}', '{}', 1, 1, '{registry}', '2027-01-03 01:08:05.100787+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-e130-7127-911d-845a0c323db7', 'held-by-replay', 'held-by-replay', 'held-by-replay.changed', '{"id": "held-by-replay"}', '{}', 1, 2, '{registry}', '2027-01-03 01:08:05.105924+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-e130-7127-911d-880a9f62c9c3', 'held-by-replay', 'held-by-replay', 'held-by-replay.changed', '{"id": "held-by-replay"}', '{}', 1, 3, '{registry}', '2027-01-03 01:08:05.105941+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-e1a8-74ff-a3eb-8fcee4e2ad36', 'held-by-backfill', 'held-by-backfill', 'held-by-backfill.changed', '{"id": "held-by-backfill"}', '{}', 1, 1, '{registry}', '2027-01-03 01:08:05.188573+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-e1bc-778c-a884-a955d4e90e5c', 'held-by-backfill', 'held-by-backfill', 'held-by-backfill.changed', '{"id": "held-by-backfill"}', '{}', 1, 2, '{registry}', '2027-01-03 01:08:05.188632+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-e1bc-778c-a884-aed32f73c4fb', 'held-by-backfill', 'held-by-backfill', 'held-by-backfill.changed', '{"id": "held-by-backfill"}', '{}', 1, 3, '{registry}', '2027-01-03 01:08:05.188643+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-e1e7-7573-9019-ac85b23988cb', 'hold-released', 'hold-released', 'hold-released.changed', '{"id": "hold-released"}', '{}', 1, 1, '{registry}', '2027-01-03 01:08:05.240079+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-e1e8-711f-bb50-54c677863744', 'hold-released', 'hold-released', 'hold-released.changed', '{"id": "hold-released"}', '{}', 1, 2, '{registry}', '2027-01-03 01:08:05.240116+00', NULL);
INSERT INTO public.outbox_event_legacy VALUES ('01a2d916-e1e8-711f-bb50-589db315d879', 'hold-released', 'hold-released', 'hold-released.changed', '{"id": "hold-released"}', '{}', 1, 3, '{registry}', '2027-01-03 01:08:05.240123+00', NULL);
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2d915-56f8-77b9-aadb-5885b48fa012', '2020-01-01 00:00:00+00', 1, NULL, NULL, 'order', 'overdue', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "overdue"}', 52, '{"tenant": "a"}', 1, 509298847813569136, '{later}', '2027-01-03 01:06:24.134282+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311f9af-ef16-72d8-9a66-3613b6962b20', '2076-12-21 01:06:24.152614+00', 2, NULL, NULL, 'order', 'future', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "future"}', 51, '{"tenant": "a"}', 1, -2944262585316666550, '{later}', '2027-01-03 01:06:24.152851+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311f9af-ef16-7e98-9bb1-3f367ed3f9a4', '2076-12-21 01:06:24.152614+00', 3, NULL, NULL, 'order', 'future', 'order.later', '{"note": "Größe 😀", "step": 2, "orderId": "future"}', 51, '{"tenant": "a"}', 1, -2944262585316666550, '{later}', '2027-01-03 01:06:24.152917+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311f9af-ef28-7ea9-afe6-a0f51b67ce88', '2076-12-21 01:06:24.177646+00', 4, 'payment:1', '\x62ff558dfbea0fcbc15d4df50cf8683d7e78a339152b99c9ed6122171cc35367', 'order', 'cancelable', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "cancelable"}', 55, '{"tenant": "a"}', 1, -976202682046022780, '{later}', '2027-01-03 01:06:24.177975+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2d918-5669-7a1a-a3fa-aa5d7280606e', '2027-01-03 01:09:40.591214+00', 5, 'webhook endpoint 2158fcd6-1bd9-49b3-863c-ce2bda46d45c enabled', NULL, 'webhook-endpoint', '2158fcd6-1bd9-49b3-863c-ce2bda46d45c', 'webhook.endpoint-changed', '{"change": "enabled", "endpointId": "2158fcd6-1bd9-49b3-863c-ce2bda46d45c"}', 72, '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-03 01:06:40.591676+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2d918-e093-73fe-9603-24e3e864c6a1', '2027-01-03 01:10:15.962559+00', 6, 'webhook endpoint 6b1b5acc-6e81-4fc9-9838-8d89f73483eb enabled', NULL, 'webhook-endpoint', '6b1b5acc-6e81-4fc9-9838-8d89f73483eb', 'webhook.endpoint-changed', '{"change": "enabled", "sinceMs": 1798938429511, "perSecond": 100, "endpointId": "6b1b5acc-6e81-4fc9-9838-8d89f73483eb", "discardSkipped": true}', 134, '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-03 01:07:15.962935+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311f9b1-1fae-7ad0-9bae-1343b2f094cf', '2076-12-21 01:07:42.13008+00', 8, NULL, NULL, 'article', 'retired-shared', 'article.rewarded', '{"id": "retired-shared", "to": ["site", "loyalty"], "note": "Größe 😀", "step": 1}', 78, '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-03 01:07:42.130386+00');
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
INSERT INTO public.outbox_lane VALUES ('memory', 0, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 1, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 2, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 3, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 4, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 5, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 6, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 7, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 8, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 9, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 10, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 11, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 12, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 13, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 14, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 15, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 16, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 17, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 18, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 19, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 20, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 21, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 22, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 23, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 24, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 25, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 26, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 27, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 28, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 29, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 30, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 31, 'shared', '2027-01-03 01:06:43.679949+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('chained', 0, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 1, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 2, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 3, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 4, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 5, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 6, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 7, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 8, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 9, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 10, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 11, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 12, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 13, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 14, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 15, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 16, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 17, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 18, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 19, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 20, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 21, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 22, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 23, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 24, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 25, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 26, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 27, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 28, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 29, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 30, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 31, 'shared', '2027-01-03 01:07:17.675356+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('audited', 0, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 1, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 2, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 3, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 4, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 5, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 6, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 7, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 8, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 9, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 10, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 11, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 12, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 13, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 14, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 15, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 16, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 17, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 18, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 19, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 20, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 21, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 22, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 23, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 24, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('audited', 25, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 26, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 27, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 28, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 29, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 30, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 31, 'shared', '2027-01-03 01:07:38.162516+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('history', 0, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 1, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 2, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 3, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 4, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 5, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 6, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 7, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 8, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 9, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 10, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 11, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 12, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 13, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 14, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 15, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 16, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 0, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 1, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 2, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 3, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 4, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 5, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 6, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 7, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 8, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 9, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 10, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 11, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 12, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 13, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 14, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 15, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 16, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 17, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 18, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 19, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 20, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 21, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 22, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 23, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 24, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 25, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 26, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 27, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 28, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 29, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 30, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 31, 'shared', '2027-01-03 01:08:38.216002+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('history', 17, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 18, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 19, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 20, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 21, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 22, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 23, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 24, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 25, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 26, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 27, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 28, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 29, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 30, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 31, 'shared', '2027-01-03 01:08:38.121549+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('registry', 0, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 1, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 2, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 3, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 4, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 5, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 6, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 7, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 8, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 9, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 10, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 11, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 12, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 13, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 14, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 15, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 16, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 17, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 18, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 19, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 20, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 21, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 22, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 23, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 24, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 25, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 26, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 27, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 28, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 29, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 30, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 31, 'shared', '2027-01-03 01:09:06.157817+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 0, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 1, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 2, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 3, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 4, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 5, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 6, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 7, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 8, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 9, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 10, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 11, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 12, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 13, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 14, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 15, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 16, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 17, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 18, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 19, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 20, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 21, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 22, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 23, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 24, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 25, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 26, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 27, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 28, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 29, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 30, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 31, 'shared', '2027-01-03 01:09:09.28785+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_schema_version VALUES ('inbox', 3, 1, '2027-01-03 01:05:40.55928+00');
INSERT INTO public.outbox_schema_version VALUES ('outbox', 7, 1, '2027-01-03 01:05:42.463388+00');
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d915-8e7b-763f-bf11-97d828c288ae', '"public"."outbox_event"', '[{"atMs": 1798938398937, "status": 204, "durationMs": 185}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d915-8f97-76d8-adb7-3e5969dc6985', '"public"."outbox_event"', '[{"atMs": 1798938398939, "number": 1, "reason": "status", "status": 410, "durationMs": 205}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d915-9045-7088-96b7-6b5376d49ab9', '"public"."outbox_event"', '[{"atMs": 1798938398939, "number": 1, "reason": "status", "status": 500, "durationMs": 230}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d915-dd3b-7708-9cb7-b7474c737f54', '"public"."outbox_event"', '[{"atMs": 1798938418815, "number": 1, "reason": "status", "status": 401, "response": "Größe 😀 [masked]", "durationMs": 243}, {"atMs": 1798938421416, "status": 204, "durationMs": 87}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d915-eb84-706c-804b-29ce5f2f7f64', '"public"."outbox_event"', '[{"atMs": 1798938422299, "number": 1, "reason": "status", "status": 400, "durationMs": 25}, {"atMs": 1798938423586, "number": 1, "reason": "status", "status": 400, "durationMs": 22}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d915-f4c9-75ee-82c1-d330f8732718', '"public"."outbox_event"', '[{"atMs": 1798938424665, "number": 1, "reason": "status", "status": 400, "durationMs": 28}, {"atMs": 1798938425506, "number": 1, "reason": "status", "status": 400, "durationMs": 16}, {"atMs": 1798938426676, "status": 204, "durationMs": 4}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d915-ffce-779c-b61e-6d97ca7978a3', '"public"."outbox_event"', '[{"atMs": 1798938427458, "status": 204, "durationMs": 158}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d916-104e-745d-80fd-15a081bd804f', '"public"."outbox_event"', '[{"atMs": 1798938432020, "reason": "sender"}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d916-0214-74de-acce-0b2292c3cd79', '"public"."outbox_event"', '[{"atMs": 1798938428044, "number": 1, "reason": "status", "status": 400, "durationMs": 19}]', true);
INSERT INTO public.outbox_webhook_endpoint VALUES ('6c347b8f-2537-4f9c-8574-cd53e5223010', 'rotated', 'http://127.0.0.1:38049/rotated', '{invoice.paid}', '[{"sealed": "47yeRnC0WtCsRluM.cL10cXF6gplHd0XfLPrrnB0SO6NqkRutUMXWbob/qYXZbo7WHAM4Nqv1nNJvhvWPy18=.ouTbH7myy9kzdXpNu9hONw=="}, {"sealed": "u8IYbqYACCfg+eho.lV4KzRNs/br0C4kLg+rqWyodIURf2tBleKsNyabVqtoDxMIGubrbk7NcfhI3zsd6EQk=.mY/AylgwDvPtQo/UCnkYPA==", "expiresAtMs": 3375738397613}]', '2027-01-03 01:06:37.369308+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 01:06:37.368721+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('b61beadf-c02a-4a3e-9c7b-6dfb98bf91d1', 'disabled', 'http://127.0.0.1:38049/disabled', NULL, '[{"sealed": "mNOigOrbikPgdMNK.myOsYB+1ab2+lY9gqCGH9y0VhdumHHqTypf844+5dOJi1AwrgsZVpMxK57Ju2bZUpq0=.oKs0xFkNV3arNR5fiH05HQ=="}]', '2027-01-03 01:06:37.417428+00', NULL, NULL, '2027-01-03 01:06:37.631256+00', 'manual', NULL, NULL, '2027-01-03 01:06:37.417122+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('8cf1b41d-6147-4326-96cd-4741df22c3c8', 'gone', 'http://127.0.0.1:38049/gone', NULL, '[{"sealed": "btjU58+2y4LIsSx+.vk7XpA798DFgGSBtCd1qnQqRZGLac4lMg/xchqVFF/he7n/a1FTTUJmzTbM5bzzVBQ8=.JFse68zGv407SboeBv/fFA=="}]', '2027-01-03 01:06:37.560428+00', NULL, NULL, '2027-01-03 01:06:39.169141+00', 'gone', NULL, NULL, '2027-01-03 01:06:37.56014+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('92906dbc-c66b-4fce-a53d-b3c13938e74b', 'failing', 'http://127.0.0.1:38049/failing', NULL, '[{"sealed": "IOKr84MO4wdUY6g8.cYE9vYwTko480n0nbDjVNoZYynMvhuQW64unm8mQc1c7M+RtjfNaXOp/KNfj5dmuKPU=.HaGtuajwNDyR8t+jEDeoBg=="}]', '2027-01-03 01:06:37.509738+00', '2027-01-03 01:06:39.185133+00', '2027-01-03 01:06:39.185133+00', NULL, NULL, NULL, NULL, '2027-01-03 01:06:37.509589+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('2158fcd6-1bd9-49b3-863c-ce2bda46d45c', 'enabled', 'http://127.0.0.1:38049/enabled', NULL, '[{"sealed": "Zu3XaEqomjikJ/0H.yOkm5x2MiNDa+8u+gilk7Oj9gpQ9uk2/TyBPcOCLQAHJBPgRIKxrWRIbNtgxW7FWzrw=.Xlq6OM4B5tv6UqYWO5/veg=="}]', '2027-01-03 01:06:37.460924+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 01:06:37.460707+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('791cc4a7-d5f6-42f8-84a3-2ca8ba80b8e1', 'logged', 'http://127.0.0.1:42645/logged', NULL, '[{"sealed": "qapsvdY55Yoo6I2h.APykPMWAhHWl6a4f60EptHGOtVTIQX/G9wHD13s63OWEWbtL1DygV2Z9elEP488kF1k=.k37eqtQmfDdhWrPEhCzOvQ=="}]', '2027-01-03 01:06:57.007359+00', NULL, '2027-01-03 01:06:59.176621+00', NULL, NULL, 'Größe 😀', '{"names": ["x-api-key"], "sealed": "LoO90DZfa1fWxoMp.FaCNUbB2qye0uHxbyGlsMYhCjkgli91cbj7b26GIEN00XJ4=.Ia4lxTI6jcZ9GWI7KTbnrg=="}', '2027-01-03 01:06:57.007097+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('182fff6c-b6dd-450d-8971-b144081979a1', 'reported', 'http://127.0.0.1:42645/reported', NULL, '[{"sealed": "TNuTVrykqPp988PN.Pg6t5gCxfrduF1WVnoEcgBfpl5aChBsp8DmNgXq0yDONqpv/CjHp0sQI+ZEnO5cPfJo=.Ccf77eJWW1orjRzXqSeKEw=="}]', '2027-01-03 01:07:01.746169+00', '2027-01-02 23:07:02.492666+00', '2027-01-03 01:07:03.64801+00', NULL, NULL, NULL, NULL, '2027-01-03 01:07:01.745952+00', '2027-01-03 01:07:03.678955+00');
INSERT INTO public.outbox_webhook_endpoint VALUES ('291cfac5-1ff9-4bb8-8732-d285f95ad0d0', 'mended', 'http://127.0.0.1:42645/mended', NULL, '[{"sealed": "v7sb7LiwlAV6qCV9.VCnuvS0ilgKCrgu8Trls2dufZNejTREaVsGJR3S/0fZCS97AllY6zbjeT4AkjxT25XE=.0WpfVhNbx6LGbZyCj4w4Gg=="}]', '2027-01-03 01:07:04.142789+00', NULL, '2027-01-03 01:07:05.525128+00', NULL, NULL, NULL, NULL, '2027-01-03 01:07:04.142481+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('eef402ca-a30f-4338-a9ab-04ff559ea46e', 'resent', 'http://127.0.0.1:42645/resent', NULL, '[{"sealed": "HY+tk5+BhmxAtVon.REje0KbVa2UkJtzZpLgSQoFtJ5rmZbApHKRx5Ef9xl6X1P43DYueZjN7X8iJ2zwxV58=.yGOMaaZeRuwUPN/XyrM9jg=="}]', '2027-01-03 01:07:07.089728+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 01:07:07.08949+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('6e40113e-65d8-4797-bd4a-3d88c7867c96', 'unsubscribed', 'http://127.0.0.1:42645/unsubscribed', '{invoice.voided}', '[{"sealed": "iGr9kGvFCU43i5QT.ZKYGhtUgtz8GpHJsa7uz/ZvOG0cmdtKKnXhq2Q/4++zfO0vtkSLtF9Ww9pAHNofSQ7Y=.0IdfkOXS+LWPPAmbAkR03Q=="}]', '2027-01-03 01:07:07.68148+00', '2027-01-03 01:07:08.065972+00', '2027-01-03 01:07:08.065972+00', NULL, NULL, NULL, NULL, '2027-01-03 01:07:07.681223+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('4875fa23-b48f-4ccf-859d-b39f838ddac6', 'sealed', 'http://127.0.0.1:42645/sealed', NULL, '[{"sealed": "D+80VCqimVc0IObY.0L9f+dShGqIQtzXzqFMjldqRnXccRRJ0/aDpWgxEQ8+iW8q2Jqqq3lDwZnd4c9eARwA=.24CZ3OnBjomnrTtq5pM++Q=="}]', '2027-01-03 01:07:11.317912+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 01:07:11.317738+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('6b1b5acc-6e81-4fc9-9838-8d89f73483eb', 'skipping', 'http://127.0.0.1:42645/skipping', NULL, '[{"sealed": "8zLPwubFU+wpOJJO.F5Rh5kgqd1J938sWzDTA8J5jYK6mtrBuEd4pZLkfbUSCInY368kr7eAQ8vHJ15iW08A=.tl8uD7teHQk6+0ouRUlhjg=="}]', '2027-01-03 01:07:08.333362+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 01:07:08.333107+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('70636691-1167-4b2f-98a6-daeb8240a741', 'late', 'http://127.0.0.1:42645/late', NULL, '[{"sealed": "SwEYtFPC0nnDa+FY.9OeOlodQealqTG4A4LO6MQv+I8a5CP0eNBPjgzBUc+fb43z3nkwo3MVlqjcnpdmYnVE=.q1j8lXxgx6F8WUWGpbzlfQ=="}]', '2027-01-03 01:07:16.033283+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-03 01:07:16.032973+00', NULL);
INSERT INTO public.processed_events VALUES ('shipping', 'processed', 'order.placed', '\xdd72bda3798c8bfe267a8df79bef035e7988b960303ff6131f417d74bc9c6bbf', '42', '2027-01-03 01:05:50.793521+00', NULL);
INSERT INTO public.processed_events VALUES ('billing', 'fifth', 'order.step', '\xc65546df09dafe5a239d43e0fd403b54fcae46746ff818f72f73dc5c9f3ffe95', NULL, '2027-01-03 01:06:24.199009+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d915-8ad2-739d-acfc-df8d2231107b', 'invoice.paid', '\x69b38f4d33cb1d221f29d5212ec6dac884b8fd46eb0ee5c12cbe34a107fa5023', NULL, '2027-01-03 01:06:38.190048+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d915-8b00-746c-949b-b78c32cf1175', 'invoice.paid', '\xfe8cafe999b59dcebe6e555fe61917db95de51325f959a1677234f7db43cc87f', NULL, '2027-01-03 01:06:38.263387+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d915-8b8e-766d-b566-9ea4835d503a', 'invoice.paid', '\xe2efd696edfcec2dec718d70f373e1520a5c017102d7dbaa3830b78599cf1cbd', NULL, '2027-01-03 01:06:38.495965+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d915-8b30-7453-84e7-ca3b5bbdcfcf', 'invoice.paid', '\xfea0a0a4b291fbb89b1db9922ef4babc685a2599b04d09ed6a880159357dd47f', NULL, '2027-01-03 01:06:38.745139+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d915-8b63-70aa-977e-a4e9597b32cd', 'invoice.paid', '\x9eacafff3c4cce56315c4423d26e245bdf74b3b5479f37cd69b82d5cf7f636d7', NULL, '2027-01-03 01:06:38.75659+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d915-d78b-72ca-bece-3f0f12ea1336', 'invoice.paid', '\x0756546c0727cdb04e2facfa5b9042a8b187b5bfe8ef0ccb0b97c35f6482321a', NULL, '2027-01-03 01:06:58.396594+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d915-ea4b-7537-9b00-700508deeefe', 'invoice.paid', '\x9e7429d08a0d70d117d4bdb0a976d9611ae9afc54af4d484d3813fb77d2c129e', NULL, '2027-01-03 01:07:02.111326+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d915-f36d-761b-9fa0-c1415d465da5', 'invoice.paid', '\x7a0c09feb08177e1e4a34954c91051e37dc9e255236b59b0c519fe2f5e7b7d55', NULL, '2027-01-03 01:07:04.49259+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d915-fee6-7008-bcee-277c16a1084d', 'invoice.paid', '\xc974edf3258e082eb52d1625561e7602160736ad7907938397bfe798df03a228', NULL, '2027-01-03 01:07:07.309577+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d916-013a-739d-80c4-1c404f1727a2', 'invoice.paid', '\xc87617fb9ec90dc52f96442f0a230ba4bb7517f495d7e6c929f53355fef87e5a', NULL, '2027-01-03 01:07:07.897462+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d916-03f9-73ee-8cf1-7fb16a99a1c0', 'invoice.paid', '\xcae0c2eed1ca86822855dc363655c2e8dc6509e1cc1b9ad8b1b23d7006a6b1fd', NULL, '2027-01-03 01:07:08.653811+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d916-0664-7583-b677-f3fb93813b85', 'invoice.paid', '\xf32dafd260563413fab7a17b1343e4e9fef8e7b920b5ebfd7eba11daab1edf01', NULL, '2027-01-03 01:07:09.428009+00', NULL);
INSERT INTO public.processed_events VALUES ('import', 'foreign', 'user.imported', '\x450e62f7c74f787dab6240759c2d183b563326a662c9b7845fd085f40de84607', NULL, '2027-01-03 01:07:09.816426+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d916-0f65-764d-bf09-65906b43102e', 'invoice.paid', '\x2c208a407d10970cb60eb965d1fb7cb8a0caf91e483bf00821090acb58ec7727', NULL, '2027-01-03 01:07:11.523501+00', NULL);
INSERT INTO public.processed_events VALUES ('open', '01a2d916-0969-72ec-b8b8-0ab196335a23', 'user.registered', '\x4446dfaa755814dde82c5ce61c8a22132dc26bcf1c1c1138ecb43635d12de01c', NULL, '2027-01-03 01:07:11.611771+00', NULL);
INSERT INTO public.processed_events VALUES ('welcome', '01a2d916-10e2-72db-96ca-4fbb31b7ce19', 'account.opened', '\xe400d9e525550e792d97a99498b25a0e4db268d4b003512a7021cd1151e2582e', NULL, '2027-01-03 01:07:11.934034+00', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (1, 'shipping', 'failing', 'order.placed', 1, 'the handler failed', '2027-01-03 01:05:53.361549+00', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (2, 'shipping', 'parked', 'order.placed', 1, 'the handler failed', '2027-01-03 01:05:53.379328+00', '2027-01-03 01:05:53.379328+00', 'a queue', '', '{}', '\x7b227370656376657273696f6e223a22312e30222c226964223a227061726b6564222c22736f75726365223a222f6f222c2274797065223a226f726465722e706c61636564222c2264617461223a7b226f726465724964223a2230313938633064652d303030302d373030302d383030302d303030303030303030303031222c22616d6f756e7443656e7473223a3130307d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (3, 'billing', 'deferred', 'order.placed', 0, 'the handler failed', '2027-01-03 01:06:26.251244+00', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (5, 'billing', 'binary', 'order.placed', 1, 'the handler failed', '2027-01-03 01:06:26.336306+00', '2027-01-03 01:06:26.336306+00', 'a queue', 'application/octet-stream', '{"tenant": "Größe"}', '\x00ff', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (6, 'partner', 'uncommitted', 'signed', 1, 'TransactionNotCommittedError [OUTBOX_TRANSACTION_NOT_COMMITTED]: event uncommitted was acknowledged and then rolled back. Redrive it, or send it again. Exclude the route from that middleware, and use "aroundHandler" for its settings.: caused by Error: rolled back', '2027-01-03 01:07:13.515221+00', '2027-01-03 01:07:13.515221+00', 'HTTP route Partner.receive', 'application/json', '{}', '\x7b226576656e74223a7b226964223a22756e636f6d6d6974746564222c22736f75726365223a2248545450222c2274797065223a227369676e6564222c227061796c6f6164223a7b226964223a22756e636f6d6d6974746564222c226e6f7465223a224772c3b6c39f6520f09f9880227d2c2268656164657273223a7b7d2c2276657273696f6e223a317d2c2273657474696e6773223a7b226170702e74656e616e74223a226e6f727468227d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (7, 'ocr', 'with-headers', 'document.scanned', 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2611 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-03 01:08:32.52132+00', '2027-01-03 01:08:32.52132+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/json', '{"cloudEvents_id": "with-headers", "cloudEvents_type": "document.scanned", "cloudEvents_source": "/scanner", "cloudEvents_specversion": "1.0"}', '\x7b2274657874223a224772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f988020227d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (8, 'preview', 'with-headers', 'document.scanned', 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2611 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-03 01:08:32.760309+00', '2027-01-03 01:08:32.76031+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/json', '{"cloudEvents_id": "with-headers", "cloudEvents_type": "document.scanned", "cloudEvents_source": "/scanner", "cloudEvents_specversion": "1.0"}', '\x7b2274657874223a224772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f988020227d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (9, 'ocr', 'sha256:a723d5567f42c2885fcac175096070c73ef15af375a8b31704158a778e6cfbdd', NULL, 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2709 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-03 01:08:32.843247+00', '2027-01-03 01:08:32.843247+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/cloudevents+json', '{}', '\x7b227370656376657273696f6e223a22312e30222c226964223a22776974686f75742d68656164657273222c22736f75726365223a222f7363616e6e6572222c2274797065223a22646f63756d656e742e7363616e6e6564222c2264617461223a7b2274657874223a224772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f988020227d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (10, 'preview', 'sha256:a723d5567f42c2885fcac175096070c73ef15af375a8b31704158a778e6cfbdd', NULL, 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2709 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-03 01:08:32.844204+00', '2027-01-03 01:08:32.844204+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/cloudevents+json', '{}', '\x7b227370656376657273696f6e223a22312e30222c226964223a22776974686f75742d68656164657273222c22736f75726365223a222f7363616e6e6572222c2274797065223a22646f63756d656e742e7363616e6e6564222c2264617461223a7b2274657874223a224772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f988020227d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (11, 'ocr', 'not-json', 'document.scanned', 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2048 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-03 01:08:32.932791+00', '2027-01-03 01:08:32.932791+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/json', '{"cloudEvents_id": "not-json", "cloudEvents_type": "document.scanned", "cloudEvents_source": "/scanner", "cloudEvents_specversion": "1.0"}', '\x00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (12, 'preview', 'not-json', 'document.scanned', 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2048 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-03 01:08:32.933325+00', '2027-01-03 01:08:32.933325+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/json', '{"cloudEvents_id": "not-json", "cloudEvents_type": "document.scanned", "cloudEvents_source": "/scanner", "cloudEvents_specversion": "1.0"}', '\x00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff', NULL);
INSERT INTO public.processed_events_operation OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-03 01:06:26.309652+00', 'operator', 'inbox-discard', 'fixture', '{"consumers": ["billing"], "messageIds": ["discarded"]}', 1);
INSERT INTO public.processed_events_sequence VALUES ('billing', '\xc1646a4dbd4088dd68f49aae5ac4be9797d992e01f69e7fa2b0b6ee7a9e55932', '5');
INSERT INTO public.processed_events_sequence VALUES ('billing', '\xfc3574b9e2be0254507474283fb79426fb3ba4a5403429a1c8a167aaaee5123e', '{"sequence":"5"}');
SELECT pg_catalog.setval('public.outbox_delivery_id_seq', 128, true);
SELECT pg_catalog.setval('public.outbox_delivery_operation_id_seq', 28, true);
SELECT pg_catalog.setval('public.outbox_delivery_relay_mode', 1, false);
SELECT pg_catalog.setval('public.outbox_delivery_token', 258, true);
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
ALTER TABLE ONLY public.outbox_event_p20270110
    ADD CONSTRAINT outbox_event_p20270110_pkey PRIMARY KEY (id);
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
CREATE INDEX outbox_event_left_created_at_id_type_idx1 ON ONLY public.outbox_event USING btree ("left"((headers ->> 'correlation-id'::text), 255), created_at, id, type) WHERE ('customer-webhooks'::text = ANY (destinations));
CREATE INDEX outbox_event_default_left_created_at_id_type_idx ON public.outbox_event_default USING btree ("left"((headers ->> 'correlation-id'::text), 255), created_at, id, type) WHERE ('customer-webhooks'::text = ANY (destinations));
CREATE INDEX outbox_event_wal_xid_idx ON ONLY public.outbox_event USING brin ((((wal_xid)::text)::bigint)) WITH (autosummarize='on');
CREATE INDEX outbox_event_default_wal_xid_idx ON public.outbox_event_default USING brin ((((wal_xid)::text)::bigint)) WITH (autosummarize='on');
CREATE INDEX outbox_event_left_created_at_id_type_idx ON public.outbox_event_legacy USING btree ("left"((headers ->> 'correlation-id'::text), 255), created_at, id, type) WHERE ('customer-webhooks'::text = ANY (destinations));
CREATE INDEX outbox_event_p20270110_created_at_idx ON public.outbox_event_p20270110 USING brin (created_at);
CREATE INDEX outbox_event_p20270110_left_created_at_id_type_idx ON public.outbox_event_p20270110 USING btree ("left"((headers ->> 'correlation-id'::text), 255), created_at, id, type) WHERE ('customer-webhooks'::text = ANY (destinations));
CREATE INDEX outbox_event_p20270110_wal_xid_idx ON public.outbox_event_p20270110 USING brin ((((wal_xid)::text)::bigint)) WITH (autosummarize='on');
CREATE INDEX outbox_event_scheduled_due ON public.outbox_event_scheduled USING btree (due_at, place);
CREATE INDEX outbox_event_scheduled_key ON public.outbox_event_scheduled USING btree (cancel_key) WHERE (cancel_key IS NOT NULL);
CREATE INDEX outbox_event_scheduled_ord ON public.outbox_event_scheduled USING btree (ordering_key, due_at, place) WHERE (ordering_key IS NOT NULL);
CREATE INDEX outbox_event_scheduled_to ON public.outbox_event_scheduled USING btree (hash_array_extended(destinations, (0)::bigint));
CREATE INDEX outbox_event_wal_xid ON public.outbox_event_legacy USING brin ((((wal_xid)::text)::bigint)) WITH (autosummarize='on');
CREATE INDEX processed_events_failed_at ON public.processed_events_failed USING btree (failed_at);
CREATE INDEX processed_events_processed_at ON public.processed_events USING btree (processed_at);
ALTER INDEX public.outbox_event_created_at_idx ATTACH PARTITION public.outbox_event_created_at;
ALTER INDEX public.outbox_event_created_at_idx ATTACH PARTITION public.outbox_event_default_created_at_idx;
ALTER INDEX public.outbox_event_left_created_at_id_type_idx1 ATTACH PARTITION public.outbox_event_default_left_created_at_id_type_idx;
ALTER INDEX public.outbox_event_pkey1 ATTACH PARTITION public.outbox_event_default_pkey;
ALTER INDEX public.outbox_event_wal_xid_idx ATTACH PARTITION public.outbox_event_default_wal_xid_idx;
ALTER INDEX public.outbox_event_left_created_at_id_type_idx1 ATTACH PARTITION public.outbox_event_left_created_at_id_type_idx;
ALTER INDEX public.outbox_event_created_at_idx ATTACH PARTITION public.outbox_event_p20270110_created_at_idx;
ALTER INDEX public.outbox_event_left_created_at_id_type_idx1 ATTACH PARTITION public.outbox_event_p20270110_left_created_at_id_type_idx;
ALTER INDEX public.outbox_event_pkey1 ATTACH PARTITION public.outbox_event_p20270110_pkey;
ALTER INDEX public.outbox_event_wal_xid_idx ATTACH PARTITION public.outbox_event_p20270110_wal_xid_idx;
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
