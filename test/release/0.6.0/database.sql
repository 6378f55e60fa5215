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
);
CREATE TABLE public.outbox_event_dedupe (
    digest bytea NOT NULL,
    event_ids uuid[] NOT NULL,
    expires_at timestamp with time zone NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.02');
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
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (4, '01a2cc42-be81-753f-8d5b-c09982d6d611', 'memory', -8585345737115112284, 4, 0, true, 53, 1, 0, '2026-12-31 13:53:33.304573+00', NULL, NULL, 18307981, 'responded 500', '2026-12-31 13:20:55.948566+00', NULL, '[{"at": "2026-12-31T13:20:56.426198+00:00", "error": "responded 500", "attempt": 1}]', false, false, 0, false, '2026-12-31 13:20:56.425872+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (9, '01a2cc42-be8a-7318-a6f1-7061c9ed3cf2', 'memory', 3531214584680711034, 26, 0, false, 49, 0, 0, '2026-12-31 13:20:55.948638+00', NULL, NULL, 18307981, NULL, '2026-12-31 13:20:55.948638+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (2, '01a2cc42-b58a-719c-a6e8-7f15beab8467', 'memory', 3198945319346908254, 30, 2, false, 54, 1, 0, '2026-12-31 13:20:53.645299+00', NULL, NULL, 8320250, NULL, '2026-12-31 13:20:53.645299+00', '2026-12-31 13:20:54.206064+00', NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (6, '01a2cc42-be8a-7318-a6f1-65154cc186ba', 'memory', 3531214584680711034, 26, 1, true, 49, 1, 0, '2026-12-31 13:20:55.948625+00', NULL, NULL, 18307981, 'responded 422', '2026-12-31 13:20:55.948625+00', NULL, '[{"at": "2026-12-31T13:20:56.304768+00:00", "error": "responded 422", "attempt": 1}]', false, true, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (8, '01a2cc42-be8a-7318-a6f1-6c506024ac1a', 'memory', 3138784988434991054, 14, 0, true, 53, 0, 3, '2026-12-31 13:20:58.141778+00', NULL, NULL, 18307981, 'responded 422', '2026-12-31 13:20:55.948634+00', NULL, '[{"at": "2026-12-31T13:20:56.304872+00:00", "error": "responded 422", "attempt": 1}, {"at": "2026-12-31T13:20:58.141779+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, '2026-12-31 13:20:58.14179+00', NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (12, '01a2cc42-c72f-77f6-838b-462b4ab12ff0', 'memory', -2646137609640480637, 3, 0, false, 52, 0, 0, '2026-12-31 13:20:58.187541+00', NULL, NULL, 0, NULL, '2026-12-31 13:20:58.187541+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (13, '01a2cc42-c72f-77f6-838b-4a63147c192a', 'memory', -2646137609640480637, 3, 0, false, 52, 0, 0, '2026-12-31 13:20:58.187648+00', NULL, NULL, 0, NULL, '2026-12-31 13:20:58.187648+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (14, '01a2cc42-c730-74ef-a66c-391bf088908a', 'other', NULL, NULL, 0, false, 51, 0, 0, '2026-12-31 13:20:58.187656+00', NULL, NULL, 0, NULL, '2026-12-31 13:20:58.187656+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (10, '01a2cc42-beb4-75a5-849c-32321e369f30', 'other', NULL, NULL, 0, false, 56, 0, 0, '2026-12-31 13:20:57.134147+00', NULL, NULL, 17354642, 'destination unreachable: connection refused', '2026-12-31 13:20:55.99394+00', NULL, NULL, false, false, 0, false, '2026-12-31 13:20:56.184735+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (5, '01a2cc42-be8a-7318-a6f1-622cb4587eae', 'memory', 6039738314966916317, 29, 0, true, 53, 0, 0, '2026-12-31 14:20:56.304539+00', NULL, NULL, 18307981, 'deferred: not yet', '2026-12-31 13:20:55.94862+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (11, '01a2cc42-c696-74d8-bbad-9ebda68c2422', 'memory', 4794054482570354649, 25, 0, false, 51, 1, 0, '2026-12-31 13:20:58.008844+00', 'fixture', '2026-12-31 13:21:28.115048+00', 22435010, NULL, '2026-12-31 13:20:58.008844+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (16, '01a2cc42-f8fd-7139-9eca-10f134b37882', 'chained', 2598036521121182813, 29, 0, false, 60, 0, 0, '2026-12-31 13:21:10.9419+00', NULL, NULL, 28337299, NULL, '2026-12-31 13:21:10.9419+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (17, '01a2cc42-f8fe-71f7-a78f-07ac34635bee', 'chained', 2598036521121182813, 29, 0, false, 60, 0, 0, '2026-12-31 13:21:10.941908+00', NULL, NULL, 28337299, NULL, '2026-12-31 13:21:10.941908+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (19, '01a2cc42-f95a-73bd-a295-39c59fc84eed', 'chained', 3912047141850050093, 13, 0, false, 56, 0, 0, '2026-12-31 13:21:11.004257+00', NULL, NULL, 28337299, NULL, '2026-12-31 13:21:11.004257+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (20, '01a2cc42-f95a-73bd-a295-3c61eb4a105a', 'chained', 3912047141850050093, 13, 0, false, 56, 0, 0, '2026-12-31 13:21:11.004264+00', NULL, NULL, 28337299, NULL, '2026-12-31 13:21:11.004264+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (15, '01a2cc42-f8de-720e-bda0-663746dc9302', 'chained', 2598036521121182813, 29, 0, true, 60, 1, 0, '2026-12-31 13:52:48.706099+00', NULL, NULL, 28337299, 'responded 500', '2026-12-31 13:21:10.941763+00', NULL, '[{"at": "2026-12-31T13:21:11.859653+00:00", "error": "responded 500", "attempt": 1}]', false, true, 0, false, '2026-12-31 13:21:11.857725+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (18, '01a2cc42-f959-7639-9cdc-9545688d3e2d', 'chained', 3912047141850050093, 13, 1, true, 56, 1, 0, '2026-12-31 13:21:11.004183+00', NULL, NULL, 28337299, 'responded 422', '2026-12-31 13:21:11.004183+00', NULL, '[{"at": "2026-12-31T13:21:11.868762+00:00", "error": "responded 422", "attempt": 1}]', false, true, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (21, '01a2cc42-f973-732d-b0d9-a02de364708b', 'chained', 7663906213480179022, 14, 1, false, 53, 1, 0, '2026-12-31 13:21:11.034837+00', NULL, NULL, 28337299, 'responded 422', '2026-12-31 13:21:11.034837+00', NULL, '[{"at": "2026-12-31T13:21:11.868844+00:00", "error": "responded 422", "attempt": 1}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (25, '01a2cc42-fd6e-72ed-963d-0dfe8c5e02a5', 'limited', NULL, NULL, 0, false, 52, 0, 0, '2026-12-31 13:21:12.054107+00', NULL, NULL, 0, NULL, '2026-12-31 13:21:12.054108+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (26, '01a2cc42-fd6e-72ed-963d-132c512c8c71', 'down', NULL, NULL, 0, false, 49, 0, 0, '2026-12-31 14:11:08.326676+00', NULL, NULL, 36437445, 'destination unreachable: connection refused', '2026-12-31 13:21:12.054113+00', NULL, NULL, false, false, 0, false, '2026-12-31 13:21:12.197194+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (27, '01a2cc42-fe11-736c-ad1c-37b051220253', 'crashing', NULL, NULL, 0, false, 52, 3, 0, '2026-12-31 13:21:12.211102+00', 'fixture', '2026-12-31 13:21:46.083025+00', 49831621, NULL, '2026-12-31 13:21:12.211102+00', NULL, '[{"at": "2026-12-31T13:21:14.761122+00:00", "error": "the lease of the last attempt ended without an outcome (process died or hung)", "attempt": 1}, {"at": "2026-12-31T13:21:16.085354+00:00", "error": "the lease of the last attempt ended without an outcome (process died or hung)", "attempt": 2}]', false, false, 2, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (28, '01a2cc42-f973-732d-b0d9-a6807bef4dda', 'chained', -7196170306861064110, 18, 0, false, 58, 0, 5, '2026-12-31 13:21:16.206375+00', NULL, NULL, 0, NULL, '2026-12-31 13:21:16.206375+00', NULL, '[{"at": "2026-12-31T13:21:16.206319+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (36, '01a2cc43-4cf7-7514-864d-71ae7620abad', 'customer-webhooks', NULL, NULL, 1, false, 231, 1, 0, '2026-12-31 13:21:32.424021+00', NULL, NULL, 64763623, 'endpoint d00f8ff6-0b66-43b5-ba5f-a5b3ab15c0aa: the endpoint is disabled.', '2026-12-31 13:21:32.424022+00', NULL, '[{"at": "2026-12-31T13:21:33.365661+00:00", "error": "endpoint d00f8ff6-0b66-43b5-ba5f-a5b3ab15c0aa: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'd00f8ff6-0b66-43b5-ba5f-a5b3ab15c0aa', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (38, '01a2cc43-4f0d-73dd-aedf-78607f0854a0', 'customer-webhooks', NULL, NULL, 1, false, 229, 1, 0, '2026-12-31 13:21:32.952183+00', NULL, NULL, 64763623, 'endpoint 2bafdbf7-6371-4118-a5b5-bab34e5acb67: the endpoint is disabled.', '2026-12-31 13:21:32.952183+00', NULL, '[{"at": "2026-12-31T13:21:33.365778+00:00", "error": "endpoint 2bafdbf7-6371-4118-a5b5-bab34e5acb67: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, '2bafdbf7-6371-4118-a5b5-bab34e5acb67', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (39, '01a2cc43-4f55-774c-8d99-724545b62b80', 'customer-webhooks', NULL, NULL, 0, false, 229, 1, 0, '2026-12-31 14:21:33.733572+00', NULL, NULL, 64763623, 'endpoint 170cba7d-c5ae-4488-9382-22a6a0c0a3e2: the server responded 500.', '2026-12-31 13:21:33.016662+00', NULL, '[{"at": "2026-12-31T13:21:33.733574+00:00", "error": "endpoint 170cba7d-c5ae-4488-9382-22a6a0c0a3e2: the server responded 500.", "attempt": 1}]', false, false, 0, false, '2026-12-31 13:21:33.732186+00', NULL, '170cba7d-c5ae-4488-9382-22a6a0c0a3e2', 'endpoint:170cba7d-c5ae-4488-9382-22a6a0c0a3e2', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (37, '01a2cc43-4e48-70a6-916f-984844537a72', 'customer-webhooks', NULL, NULL, 0, false, 223, 1, 0, '2026-12-31 14:21:33.776284+00', NULL, NULL, 64763623, 'endpoint d626cb89-8e35-47b6-a5f3-463fdb4fdd48: the server responded 410.', '2026-12-31 13:21:32.757737+00', NULL, '[{"at": "2026-12-31T13:21:33.776285+00:00", "error": "endpoint d626cb89-8e35-47b6-a5f3-463fdb4fdd48: the server responded 410.", "attempt": 1}]', false, false, 0, false, '2026-12-31 13:21:33.776+00', NULL, 'd626cb89-8e35-47b6-a5f3-463fdb4fdd48', 'endpoint:d626cb89-8e35-47b6-a5f3-463fdb4fdd48', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (40, '01a2cc43-573b-74af-9556-dd98fcf37c55', 'audited', -9210661910680325884, 4, 0, false, 24, 1, 0, '2026-12-31 13:21:35.065941+00', 'fixture', '2026-12-31 13:22:05.305263+00', 84419065, NULL, '2026-12-31 13:21:35.065941+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, true);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (41, '01a2cc43-5a81-756d-bc9d-ba7c273ac1dc', 'audited', -9210661910680325884, 4, 0, false, 24, 0, 0, '2026-12-31 13:21:35.876613+00', NULL, NULL, 0, NULL, '2026-12-31 13:21:35.876613+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (42, '01a2cc43-5b00-77be-8a49-d069905ffc04', 'customer-webhooks-unsent', NULL, NULL, 0, false, 72, 0, 0, '2026-12-31 13:21:36.004742+00', NULL, NULL, 0, NULL, '2026-12-31 13:21:36.004742+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (43, '01a2cc43-5b2d-7402-9fc9-3db49fdcef5e', 'customer-webhooks-fan-out', NULL, NULL, 0, false, 42, 0, 0, '2026-12-31 13:21:36.052581+00', NULL, NULL, 0, NULL, '2026-12-31 13:21:36.052581+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (44, '01a2cc43-5b54-736d-a419-c6fc45e129a6', 'prices', NULL, NULL, 0, false, 60, 0, 0, '2026-12-31 13:21:36.110036+00', NULL, NULL, 0, NULL, '2026-12-31 13:21:36.110036+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (45, '01a2cc43-5c21-761d-bc7b-825e420443d6', 'provider', NULL, NULL, 0, false, 16643, 0, 0, '2026-12-31 13:21:36.315274+00', NULL, NULL, 0, NULL, '2026-12-31 13:21:36.315274+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (50, '01a2cc43-a27f-75ce-9707-be3ba6ccf6b8', 'notices', NULL, NULL, 0, false, 155, 0, 0, '2026-12-31 13:21:54.304704+00', NULL, NULL, 0, NULL, '2026-12-31 13:21:54.304704+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (49, '01a2cc43-9e45-715c-9d92-9f310d24d644', 'customer-webhooks', NULL, NULL, 1, false, 205, 1, 10, '2026-12-31 13:21:54.061847+00', NULL, NULL, 128666117, 'endpoint 395c7047-562f-403d-abb7-83bf80b18670: retries exhausted after 1: the server responded 400.', '2026-12-31 13:21:53.239532+00', NULL, '[{"at": "2026-12-31T13:21:53.40086+00:00", "error": "endpoint 395c7047-562f-403d-abb7-83bf80b18670: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2026-12-31T13:21:54.061849+00:00", "redrivenBy": "WebhooksModule"}, {"at": "2026-12-31T13:21:54.344791+00:00", "error": "endpoint 395c7047-562f-403d-abb7-83bf80b18670: retries exhausted after 1: the server responded 400.", "attempt": 1}]', false, false, 0, false, NULL, '2026-12-31 13:21:54.06186+00', '395c7047-562f-403d-abb7-83bf80b18670', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (53, '01a2cc43-a9f6-7498-aac4-ef60c24f1783', 'notices', NULL, NULL, 0, false, 151, 0, 0, '2026-12-31 13:21:56.219975+00', NULL, NULL, 0, NULL, '2026-12-31 13:21:56.219975+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (54, '01a2cc43-ad88-7519-a91d-dd501f90bb54', 'notices', NULL, NULL, 0, false, 109, 0, 0, '2026-12-31 13:21:57.131525+00', NULL, NULL, 0, NULL, '2026-12-31 13:21:57.131525+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (60, '01a2cc43-b278-7778-a559-84710ae34c08', 'customer-webhooks', NULL, NULL, 1, false, 203, 1, 0, '2026-12-31 13:21:58.400084+00', NULL, NULL, 210857627, 'endpoint a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330: the endpoint is disabled.', '2026-12-31 13:21:58.400084+00', NULL, '[{"at": "2026-12-31T13:21:58.546905+00:00", "error": "endpoint a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (58, '01a2cc43-b09d-74fa-bce1-7bd7221bd43b', 'customer-webhooks', NULL, NULL, 0, false, 213, 0, 14, '2026-12-31 13:22:03.8466+00', NULL, NULL, 199385063, 'endpoint 4160d87c-3946-4ee7-b140-7de0a13772ab: retries exhausted after 1: the server responded 400.', '2026-12-31 13:21:57.919525+00', NULL, '[{"at": "2026-12-31T13:21:58.077071+00:00", "error": "endpoint 4160d87c-3946-4ee7-b140-7de0a13772ab: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2026-12-31T13:22:03.846603+00:00", "redrivenBy": "WebhooksModule"}]', false, false, 0, false, NULL, '2026-12-31 13:22:03.846613+00', '4160d87c-3946-4ee7-b140-7de0a13772ab', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (62, '01a2cc43-b4bd-7044-9056-11fcce07dc5e', 'customer-webhooks', NULL, NULL, 1, false, 211, 1, 0, '2026-12-31 13:21:58.983633+00', NULL, NULL, 222739125, 'endpoint a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330: the endpoint is disabled.', '2026-12-31 13:21:58.983633+00', NULL, '[{"at": "2026-12-31T13:21:59.161448+00:00", "error": "endpoint a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (64, '01a2cc43-b613-7468-b748-f32a2aa18306', 'mails', NULL, NULL, 0, false, 17, 0, 0, '2026-12-31 13:21:59.31924+00', NULL, NULL, 0, NULL, '2026-12-31 13:21:59.31924+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (65, '01a2cc43-b641-7518-9ea3-99f4034bf806', 'reports', NULL, NULL, 0, false, 20, 1, 0, '2026-12-31 14:22:00.606506+00', NULL, NULL, 227568895, 'responded 502', '2026-12-31 13:21:59.362328+00', NULL, '[{"at": "2026-12-31T13:22:00.606509+00:00", "error": "responded 502", "attempt": 1, "retryAfterMs": 3600000}]', false, false, 0, false, '2026-12-31 13:22:00.599368+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (69, '01a2cc43-bbb2-7561-bd0d-43e809ebdb35', 'mails', NULL, NULL, 0, false, 21, 0, 0, '2026-12-31 13:22:00.760975+00', NULL, NULL, 0, NULL, '2026-12-31 13:22:00.760975+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (68, '01a2cc43-bb1d-769d-b684-adae694c2274', 'customer-webhooks', NULL, NULL, 0, false, 201, 0, 0, '2026-12-31 14:21:36.938549+00', NULL, NULL, 236101040, 'endpoint 15df6393-b8a7-4308-adfc-098bcf50d8bd: the endpoint could not be loaded: none of the "keys" of WebhooksModule opens its secret. Add the key that sealed it, or rotate the secret.', '2026-12-31 13:22:00.608317+00', NULL, NULL, false, false, 0, false, '2026-12-31 13:22:00.865593+00', NULL, '15df6393-b8a7-4308-adfc-098bcf50d8bd', 'endpoint:15df6393-b8a7-4308-adfc-098bcf50d8bd', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (70, '01a2cc43-aee2-75dc-9174-1a79de6c6d7f', 'customer-webhooks', NULL, NULL, 0, false, 206, 0, 13, '2026-12-31 13:22:03.216725+00', NULL, NULL, 0, NULL, '2026-12-31 13:22:03.216725+00', NULL, '[{"at": "2026-12-31T13:22:03.216711+00:00", "redrivenBy": "WebhooksModule"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (71, '01a2cc43-c994-75f8-be35-d187e4f5fa3f', 'customer-webhooks-unsent', NULL, NULL, 0, false, 134, 0, 0, '2026-12-31 13:22:04.310362+00', NULL, NULL, 0, NULL, '2026-12-31 13:22:04.310362+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (72, '01a2cc43-c9d6-715a-8abc-a7b274559c30', 'customer-webhooks-fan-out', NULL, NULL, 0, false, 38, 0, 0, '2026-12-31 13:22:04.375163+00', NULL, NULL, 0, NULL, '2026-12-31 13:22:04.375163+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (73, '01a2cc43-ca1c-767e-946c-3b1a25d2d0a2', 'refunds', NULL, NULL, 0, false, 60, 0, 0, '2026-12-31 13:22:04.445713+00', NULL, NULL, 0, NULL, '2026-12-31 13:22:04.445713+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (91, '01a2cc43-f7c1-7479-88e9-9b338a704a5b', 'index', NULL, NULL, 1, false, 74, 1, 15, '2026-12-31 13:22:16.925403+00', NULL, NULL, 252755313, 'responded 422', '2026-12-31 13:22:16.925403+00', NULL, '[{"at": "2026-12-31T13:22:17.18006+00:00", "error": "responded 422", "attempt": 1}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (102, '01a2cc43-f7cf-7108-a0f0-31bf9322e74d', 'index', NULL, NULL, 0, false, 78, 0, 19, '2026-12-31 13:22:17.291892+00', NULL, NULL, 0, NULL, '2026-12-31 13:22:17.291892+00', NULL, '[{"at": "2026-12-31T13:22:17.286854+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (103, '01a2cc43-f7f3-7421-8179-820d756cd5e7', 'counter', NULL, NULL, 0, false, 72, 0, 20, '2026-12-31 13:22:17.338251+00', NULL, NULL, 0, NULL, '2026-12-31 13:22:17.338251+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (105, '01a2cc43-f804-70ff-a939-08f0fbb61135', 'history', -4414593770471859024, 16, 0, false, 80, 0, 21, '2026-12-31 13:22:17.410525+00', NULL, NULL, 0, NULL, '2026-12-31 13:22:17.410525+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (107, '01a2cc43-f859-701b-808e-3213f03fe8f1', 'history', 8725256272600926676, 20, 0, false, 70, 0, 22, '2026-12-31 13:22:17.503494+00', NULL, NULL, 0, NULL, '2026-12-31 13:22:17.503494+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (110, '01a2cc43-fe7e-716c-bd03-2f9afdca38e4', 'unserved', NULL, NULL, 0, false, 66, 0, 0, '2026-12-31 13:22:17.856991+00', NULL, NULL, 0, NULL, '2026-12-31 13:22:17.856991+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery_archive VALUES (3, '01a2cc42-bc56-717d-b76e-092b1249d32a', 'memory', 1, '2026-12-31 13:20:55.874646+00', 'delivered', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (7, '01a2cc42-be8a-7318-a6f1-69af648e6504', 'memory', 1, '2026-12-31 13:20:56.518432+00', 'discarded', '[{"at": "2026-12-31T13:20:56.304859+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (29, '01a2cc43-4549-77de-b5fe-19ae6d55a6dc', 'audited', 2, '2026-12-31 13:21:34.37179+00', 'delivered', '[{"at": "2026-12-31T13:21:32.517782+00:00", "error": "responded 502", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (47, '01a2cc43-9330-72cc-8d21-b298dd5dc624', 'customer-webhooks', 1, '2026-12-31 13:21:52.906884+00', 'delivered', '[{"at": "2026-12-31T13:21:51.009144+00:00", "error": "endpoint 0f93ece2-dba4-4858-a6dc-cce2f78dc7b0: retries exhausted after 1: the server responded 401.", "attempt": 1}, {"at": "2026-12-31T13:21:52.730525+00:00", "redrivenBy": "WebhooksModule"}]');
INSERT INTO public.outbox_delivery_archive VALUES (52, '01a2cc43-a547-725f-9192-ea7be29fb377', 'customer-webhooks', 1, '2026-12-31 13:21:57.154352+00', 'delivered', '[{"at": "2026-12-31T13:21:55.301472+00:00", "error": "endpoint 3bac5e18-8aeb-4e64-912b-a9330842986d: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2026-12-31T13:21:56.065778+00:00", "redrivenBy": "WebhooksModule"}, {"at": "2026-12-31T13:21:56.238995+00:00", "error": "endpoint 3bac5e18-8aeb-4e64-912b-a9330842986d: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2026-12-31T13:21:56.904113+00:00", "redrivenBy": "WebhooksModule"}]');
INSERT INTO public.outbox_delivery_archive VALUES (94, '01a2cc43-f7a5-766a-91d1-9c662fc82bde', 'index', -1, '2026-12-31 13:22:16.110219+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (95, '01a2cc43-f7c1-7479-88e9-9b338a704a5b', 'index', -1, '2026-12-31 13:22:16.130738+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (96, '01a2cc43-f7c8-7308-809f-5ac9ffb70799', 'index', -1, '2026-12-31 13:22:16.137578+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (97, '01a2cc43-f7cf-7108-a0f0-31bf9322e74d', 'index', -1, '2026-12-31 13:22:16.146512+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (99, '01a2cc43-f7d8-775a-a9e9-0ee3133986f3', 'counter', -1, '2026-12-31 13:22:16.153974+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (101, '01a2cc43-f7e4-75c1-b1e1-011558e373d0', 'history', -1, '2026-12-31 13:22:16.169341+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (92, '01a2cc43-f7c8-7308-809f-5ac9ffb70799', 'index', 1, '2026-12-31 13:22:17.22999+00', 'discarded', '[{"at": "2026-12-31T13:22:17.180144+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (104, '01a2cc43-f7f3-7421-8179-820d756cd5e7', 'counter', -1, '2026-12-31 13:22:16.185689+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (106, '01a2cc43-f804-70ff-a939-08f0fbb61135', 'history', -1, '2026-12-31 13:22:16.198346+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (108, '01a2cc43-f859-701b-808e-3213f03fe8f1', 'history', -1, '2026-12-31 13:22:16.285992+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (89, '01a2cc43-f8a0-76fd-b2fb-7876872afea9', 'loyalty', 1, '2026-12-31 13:22:17.597048+00', 'discarded', '[{"at": "2026-12-31T13:22:16.731047+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (109, '01a2cc43-fd2e-77aa-b575-cf46dd8fd2e9', 'loyalty', 0, '2026-12-31 13:22:17.597087+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (128, '01a2cc44-162d-7271-aff8-c176cfe0ad98', 'mirror', -1, '2026-12-31 13:22:23.920914+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (1, '2026-12-31 13:20:56.518008+00', 'operator', 'discard', 'fixture', '{"aggregateId": "discarded"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (2, '2026-12-31 13:20:56.546021+00', 'operator', 'pause', 'fixture', '{"destination": "other"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (3, '2026-12-31 13:20:58.141914+00', 'operator', 'redrive', 'fixture', '{"aggregateId": "redriven"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (4, '2026-12-31 13:21:11.999454+00', 'operator', 'release', 'fixture', '{"aggregateId": "released"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (5, '2026-12-31 13:21:16.120296+00', 'operator', 'replay', 'fixture', '{"aggregateId": "replayed"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (6, '2026-12-31 13:21:35.853959+00', 'operator', 'erase', 'fixture', '{"events": 1, "inFlight": 1, "scheduled": 0, "undelivered": 1, "aggregateType": "order"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (7, '2026-12-31 13:21:49.206449+00', 'operator', 'pause', 'fixture', '{"destination": "notices"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (8, '2026-12-31 13:21:49.230146+00', 'operator', 'pause', 'fixture', '{"destination": "mails"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (9, '2026-12-31 13:21:52.730723+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["47"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (10, '2026-12-31 13:21:54.061935+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["49"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (11, '2026-12-31 13:21:56.065858+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["52"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (12, '2026-12-31 13:21:56.904197+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["52"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (13, '2026-12-31 13:22:03.185572+00', 'WebhooksModule', 'replay', 'the customer requested a retry', '{"eventIds": ["01a2cc43-aee2-75dc-9174-1a79de6c6d7f"], "destination": "customer-webhooks"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (14, '2026-12-31 13:22:03.846715+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["58"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (15, '2026-12-31 13:22:16.900574+00', 'operator', 'backfill', 'fixture', '{"types": ["article.published"], "destination": "index", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 4);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (16, '2026-12-31 13:22:17.089625+00', 'operator', 'backfill', 'fixture', '{"types": ["article.liked"], "destination": "counter", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (17, '2026-12-31 13:22:17.111279+00', 'operator', 'backfill', 'fixture', '{"hold": {"until": "2026-12-31T14:22:17.126531+00:00", "aggregateTypes": ["article"]}, "types": ["article.edited"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (18, '2026-12-31 13:22:17.22992+00', 'operator', 'discard', 'fixture', '{"aggregateId": "backfill-discarded"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (19, '2026-12-31 13:22:17.250926+00', 'operator', 'replay', 'fixture', '{"aggregateId": "backfill-replayed", "destination": "index"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (20, '2026-12-31 13:22:17.328039+00', 'operator', 'backfill', 'fixture', '{"types": ["article.liked"], "destination": "counter", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (21, '2026-12-31 13:22:17.371581+00', 'operator', 'backfill', 'fixture', '{"hold": {"until": "2026-12-31T14:22:17.395311+00:00", "aggregateTypes": ["article"]}, "types": ["article.edited"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (22, '2026-12-31 13:22:17.457247+00', 'operator', 'backfill', 'fixture', '{"types": ["article.moved"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z", "allowOutOfOrder": true}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (26, '2026-12-31 13:22:24.736722+00', 'operator', 'replay', 'retention hold', '{"hold": {"until": "2026-12-31T14:22:24.742679+00:00", "aggregateTypes": ["held-by-replay"]}, "aggregateId": "held-by-replay", "destination": "registry"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (24, '2026-12-31 13:22:17.564596+00', 'operator', 'application-cancel', 'fixture', '{"type": "article.rewarded", "dueAt": "2076-12-18T13:22:17.534695+00:00", "eventId": "0311ecde-953c-76d1-848e-f7dff241e2cd", "aggregateId": "retired-scheduled", "destinations": ["loyalty"], "emittedEpoch": 1798723337.534920, "aggregateType": "article"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (23, '2026-12-31 13:22:17.561176+00', 'operator', 'retire', 'fixture', '{"destination": "loyalty"}', 4);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (25, '2026-12-31 13:22:17.867591+00', 'operator', 'pause', 'fixture', '{"destination": "unserved"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (27, '2026-12-31 13:22:24.808983+00', 'operator', 'replay', 'retention hold', '{"aggregateId": "hold-released", "destination": "registry"}', 3);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (28, '2026-12-31 13:22:25.969153+00', 'operator', 'backfill', 'retention hold', '{"hold": {"until": "2026-12-31T14:22:26.005399+00:00", "aggregateTypes": ["held-by-backfill"]}, "types": ["held-by-backfill.changed"], "destination": "mirror"}', 1);
INSERT INTO public.outbox_delivery_relay VALUES (1, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.outbox_destination VALUES ('memory', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 3, '2026-12-31 13:20:56.92613+00', '2026-12-31 13:20:56.132285+00', '2026-12-31 13:20:56.132285+00', 1, NULL, false, NULL, NULL, '2026-12-31 13:21:10.622646+00', false);
INSERT INTO public.outbox_destination VALUES ('other', 1, '2026-12-31 13:20:57.10837+00', 'connection refused', '2026-12-31 13:20:56.545935+00', 'operator', 'fixture', 0, NULL, '2026-12-31 13:20:56.074958+00', '2026-12-31 13:20:56.074958+00', 1, NULL, true, NULL, NULL, '2026-12-31 13:21:10.622646+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 4, '2026-12-31 13:21:58.161628+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:22:15.988049+00', true);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks-fan-out', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 13, '2026-12-31 13:22:01.772682+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:22:15.988049+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks-unsent', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:22:15.988049+00', false);
INSERT INTO public.outbox_destination VALUES ('limited', 0, '2026-12-31 14:21:12.154344+00', NULL, NULL, NULL, NULL, 1, '2026-12-31 13:21:13.212642+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:21:29.836794+00', false);
INSERT INTO public.outbox_destination VALUES ('chained', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 2, '2026-12-31 13:21:12.924293+00', NULL, '2026-12-31 13:21:11.813252+00', 0, NULL, false, NULL, NULL, '2026-12-31 13:21:29.836794+00', false);
INSERT INTO public.outbox_destination VALUES ('down', 1, '2026-12-31 14:11:08.319842+00', 'connection refused', NULL, NULL, NULL, 0, NULL, '2026-12-31 13:21:12.180496+00', '2026-12-31 13:21:12.180496+00', 1, NULL, true, NULL, NULL, '2026-12-31 13:21:29.836794+00', false);
INSERT INTO public.outbox_destination VALUES ('crashing', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:21:29.836794+00', false);
INSERT INTO public.outbox_destination VALUES ('later', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:21:29.836794+00', false);
INSERT INTO public.outbox_destination VALUES ('audited', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 1, '2026-12-31 13:21:35.415152+00', NULL, '2026-12-31 13:21:32.34522+00', 0, NULL, false, NULL, NULL, '2026-12-31 13:21:48.779415+00', false);
INSERT INTO public.outbox_destination VALUES ('provider', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:21:48.779415+00', false);
INSERT INTO public.outbox_destination VALUES ('prices', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:21:48.779415+00', false);
INSERT INTO public.outbox_destination VALUES ('welcome', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 1, '2026-12-31 13:22:01.832951+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:22:15.988049+00', false);
INSERT INTO public.outbox_destination VALUES ('notices', 0, '1970-01-01 00:00:00+00', NULL, '2026-12-31 13:21:49.206162+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:22:15.988049+00', false);
INSERT INTO public.outbox_destination VALUES ('refunds', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:22:15.988049+00', false);
INSERT INTO public.outbox_destination VALUES ('mails', 0, '1970-01-01 00:00:00+00', NULL, '2026-12-31 13:21:49.230063+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:22:15.988049+00', false);
INSERT INTO public.outbox_destination VALUES ('reports', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, '2026-12-31 13:22:00.557004+00', '2026-12-31 13:22:00.557004+00', 1, NULL, false, NULL, NULL, '2026-12-31 13:22:15.988049+00', false);
INSERT INTO public.outbox_destination VALUES ('open', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 1, '2026-12-31 13:22:01.668319+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:22:15.988049+00', false);
INSERT INTO public.outbox_destination VALUES ('counter', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:22:17.766237+00', false);
INSERT INTO public.outbox_destination VALUES ('index', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:22:17.766237+00', false);
INSERT INTO public.outbox_destination VALUES ('loyalty', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:22:17.766237+00', false);
INSERT INTO public.outbox_destination VALUES ('site', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 14, '2026-12-31 13:22:17.790532+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:22:17.766237+00', false);
INSERT INTO public.outbox_destination VALUES ('history', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 2, '2026-12-31 13:22:17.800746+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:22:17.766237+00', false);
INSERT INTO public.outbox_destination VALUES ('unserved', 0, '1970-01-01 00:00:00+00', NULL, '2026-12-31 13:22:17.867465+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-31 13:22:23.672991+00', false);
INSERT INTO public.outbox_destination VALUES ('mirror', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, NULL, false);
INSERT INTO public.outbox_destination VALUES ('registry', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 12, '2026-12-31 13:22:25.691144+00', NULL, NULL, 0, NULL, false, NULL, NULL, NULL, false);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:170cba7d-c5ae-4488-9382-22a6a0c0a3e2', 'endpoint', '170cba7d-c5ae-4488-9382-22a6a0c0a3e2', 0, '1970-01-01 00:00:00+00', 'the server responded 500.', '2026-12-31 13:21:33.686952+00', '2026-12-31 13:21:33.686952+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:d626cb89-8e35-47b6-a5f3-463fdb4fdd48', 'endpoint', 'd626cb89-8e35-47b6-a5f3-463fdb4fdd48', 0, '1970-01-01 00:00:00+00', 'the server responded 410.', '2026-12-31 13:21:33.712687+00', '2026-12-31 13:21:33.712687+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:0f93ece2-dba4-4858-a6dc-cce2f78dc7b0', 'endpoint', '0f93ece2-dba4-4858-a6dc-cce2f78dc7b0', 0, '1970-01-01 00:00:00+00', NULL, NULL, '2026-12-31 13:21:51.002171+00', 0, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:395c7047-562f-403d-abb7-83bf80b18670', 'endpoint', '395c7047-562f-403d-abb7-83bf80b18670', 0, '1970-01-01 00:00:00+00', 'the server responded 400.', '2026-12-31 13:21:54.33336+00', '2026-12-31 13:21:54.33336+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:3bac5e18-8aeb-4e64-912b-a9330842986d', 'endpoint', '3bac5e18-8aeb-4e64-912b-a9330842986d', 0, '1970-01-01 00:00:00+00', NULL, NULL, '2026-12-31 13:21:56.233728+00', 0, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:4160d87c-3946-4ee7-b140-7de0a13772ab', 'endpoint', '4160d87c-3946-4ee7-b140-7de0a13772ab', 0, '1970-01-01 00:00:00+00', 'the server responded 400.', '2026-12-31 13:21:58.052979+00', '2026-12-31 13:21:58.052979+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:15df6393-b8a7-4308-adfc-098bcf50d8bd', 'endpoint', '15df6393-b8a7-4308-adfc-098bcf50d8bd', 1, '2026-12-31 14:21:36.930883+00', 'the endpoint could not be loaded: none of the "keys" of WebhooksModule opens its secret. Add the key that sealed it, or rotate the secret.', '2026-12-31 13:22:00.841719+00', '2026-12-31 13:22:00.841719+00', 1, -1, true, NULL, NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-ae80-7228-add1-0e17f8d7da95', 'order', 'done-delete', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-delete"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-31 13:20:51.86551+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-b58a-719c-a6e8-7f15beab8467', 'order', 'done-keep', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-keep"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-31 13:20:53.645375+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-bc56-717d-b76e-092b1249d32a', 'order', 'done-archive', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-archive"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-31 13:20:55.38508+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-be81-753f-8d5b-c09982d6d611', 'order', 'retrying', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "retrying"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-31 13:20:55.948643+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-be8a-7318-a6f1-622cb4587eae', 'order', 'deferred', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "deferred"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-31 13:20:55.948666+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-be8a-7318-a6f1-65154cc186ba', 'order', 'dead', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "dead"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-31 13:20:55.948669+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-be8a-7318-a6f1-69af648e6504', 'order', 'discarded', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "discarded"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-31 13:20:55.948671+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-be8a-7318-a6f1-6c506024ac1a', 'order', 'redriven', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "redriven"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-31 13:20:55.948673+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-be8a-7318-a6f1-7061c9ed3cf2', 'order', 'dead', 'order.step', '{"note": "Größe 😀", "step": 2, "orderId": "dead"}', '{"tenant": "a"}', 1, 2, '{memory}', '2026-12-31 13:20:55.948675+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-beb4-75a5-849c-32321e369f30', 'order', 'unreachable', 'order.noted', '{"note": "Größe 😀", "step": 1, "orderId": "unreachable"}', '{"tenant": "a"}', 1, NULL, '{other}', '2026-12-31 13:20:55.994169+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-c696-74d8-bbad-9ebda68c2422', 'order', 'leased', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "leased"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-31 13:20:58.008916+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-c72f-77f6-838b-462b4ab12ff0', 'order', 'pending', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "pending"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-31 13:20:58.187664+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-c72f-77f6-838b-4a63147c192a', 'order', 'pending', 'order.step', '{"note": "Größe 😀", "step": 2, "orderId": "pending"}', '{"tenant": "a"}', 1, 2, '{memory}', '2026-12-31 13:20:58.187825+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-c730-74ef-a66c-391bf088908a', 'order', 'paused', 'order.noted', '{"note": "Größe 😀", "step": 1, "orderId": "paused"}', '{"tenant": "a"}', 1, NULL, '{other}', '2026-12-31 13:20:58.18783+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-f8de-720e-bda0-663746dc9302', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 1, '{chained}', '2026-12-31 13:21:10.941915+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-f8fd-7139-9eca-10f134b37882', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 2, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 2, '{chained}', '2026-12-31 13:21:10.942098+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-f8fe-71f7-a78f-07ac34635bee', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 3, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 3, '{chained}', '2026-12-31 13:21:10.942102+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-f959-7639-9cdc-9545688d3e2d', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 1, '{chained}', '2026-12-31 13:21:11.00427+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-f95a-73bd-a295-39c59fc84eed', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 2, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 2, '{chained}', '2026-12-31 13:21:11.0043+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-f95a-73bd-a295-3c61eb4a105a', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 3, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 3, '{chained}', '2026-12-31 13:21:11.004303+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-f973-732d-b0d9-a02de364708b', 'order', 'released', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "released"}', '{"tenant": "a"}', 1, 1, '{chained}', '2026-12-31 13:21:11.035084+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-f973-732d-b0d9-a6807bef4dda', 'order', 'replayed', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "replayed"}', '{"tenant": "a"}', 1, 1, '{chained}', '2026-12-31 13:21:11.035117+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-f991-71bc-95f0-1b7e412fe27a', 'order', 'deduplicated', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "deduplicated"}', '{"tenant": "a"}', 1, 1, '{chained}', '2026-12-31 13:21:11.072739+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-fd6e-72ed-963d-0844bda6616c', 'order', 'limited', 'order.limited', '{"note": "Größe 😀", "step": 1, "orderId": "limited"}', '{"tenant": "a"}', 1, NULL, '{limited}', '2026-12-31 13:21:12.054117+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-fd6e-72ed-963d-0dfe8c5e02a5', 'order', 'limited', 'order.limited', '{"note": "Größe 😀", "step": 2, "orderId": "limited"}', '{"tenant": "a"}', 1, NULL, '{limited}', '2026-12-31 13:21:12.054143+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-fd6e-72ed-963d-132c512c8c71', 'order', 'down', 'order.down', '{"note": "Größe 😀", "step": 1, "orderId": "down"}', '{"tenant": "a"}', 1, NULL, '{down}', '2026-12-31 13:21:12.054147+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc42-fe11-736c-ad1c-37b051220253', 'order', 'suspect', 'order.crashing', '{"note": "Größe 😀", "step": 1, "orderId": "suspect"}', '{"tenant": "a"}', 1, NULL, '{crashing}', '2026-12-31 13:21:12.211178+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-4549-77de-b5fe-19ae6d55a6dc', 'order', 'recovered', 'order.audited', '{"id": "recovered"}', '{}', 1, 1, '{audited}', '2026-12-31 13:21:30.515222+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-45f8-740d-9ad5-93d2fd3726c4', 'invoice', 'invoice-rotated', 'invoice.paid', '{"id": "invoice-rotated", "tenant": "rotated"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-31 13:21:30.619035+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-4685-7593-8d97-9e9a71c0f1e2', 'invoice', 'invoice-disabled', 'invoice.paid', '{"id": "invoice-disabled", "tenant": "disabled"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-31 13:21:30.760217+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-46ff-7419-bc8e-97e85b19ad09', 'invoice', 'invoice-enabled', 'invoice.paid', '{"id": "invoice-enabled", "tenant": "enabled"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-31 13:21:30.88916+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-477d-74d7-9025-618301ef0d3c', 'invoice', 'invoice-failing', 'invoice.paid', '{"id": "invoice-failing", "tenant": "failing"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-31 13:21:31.015618+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-47f1-7795-81c1-b1973176141e', 'invoice', 'invoice-gone', 'invoice.paid', '{"id": "invoice-gone", "tenant": "gone"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-31 13:21:31.122088+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-a9f6-7498-aac4-ef60c24f1783', 'webhook-endpoint', '3bac5e18-8aeb-4e64-912b-a9330842986d', 'webhook.endpoint-failing', '{"url": "http://127.0.0.1:38833/mended", "tenant": "mended", "endpointId": "3bac5e18-8aeb-4e64-912b-a9330842986d", "failingSince": "2026-12-31T11:21:55.358Z"}', '{"causation-id": "01a2cc43-a452-73e5-9c19-06e5587a012a", "correlation-id": "3bac5e18-8aeb-4e64-912b-a9330842986d", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2026-12-31 13:21:56.220104+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-4cf6-760c-bd5d-78f24ff81f03', 'invoice', 'invoice-rotated', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-31T13:21:30.619Z\",\"data\":{\"id\":\"invoice-rotated\",\"note\":\"Größe 😀\"}}", "endpointId": "662d01f9-183e-4fc6-840b-7a0a5e0fc914", "aggregateId": "invoice-rotated"}', '{"causation-id": "01a2cc43-45f8-740d-9ad5-93d2fd3726c4", "correlation-id": "662d01f9-183e-4fc6-840b-7a0a5e0fc914", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"53082f941a590fd0561ae8ea0aa2e701\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-31 13:21:32.423434+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-4cf7-7514-864d-71ae7620abad', 'invoice', 'invoice-disabled', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-31T13:21:30.760Z\",\"data\":{\"id\":\"invoice-disabled\",\"note\":\"Größe 😀\"}}", "endpointId": "d00f8ff6-0b66-43b5-ba5f-a5b3ab15c0aa", "aggregateId": "invoice-disabled"}', '{"causation-id": "01a2cc43-4685-7593-8d97-9e9a71c0f1e2", "correlation-id": "d00f8ff6-0b66-43b5-ba5f-a5b3ab15c0aa", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"ccdeeaa1e4ecb617df9879a13f27073d\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-31 13:21:32.424496+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-4e48-70a6-916f-984844537a72', 'invoice', 'invoice-gone', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-31T13:21:31.122Z\",\"data\":{\"id\":\"invoice-gone\",\"note\":\"Größe 😀\"}}", "endpointId": "d626cb89-8e35-47b6-a5f3-463fdb4fdd48", "aggregateId": "invoice-gone"}', '{"causation-id": "01a2cc43-47f1-7795-81c1-b1973176141e", "correlation-id": "d626cb89-8e35-47b6-a5f3-463fdb4fdd48", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"60d1db665f68ddb93eb96ddda0fea0eb\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-31 13:21:32.757805+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-4f0d-73dd-aedf-78607f0854a0', 'invoice', 'invoice-enabled', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-31T13:21:30.889Z\",\"data\":{\"id\":\"invoice-enabled\",\"note\":\"Größe 😀\"}}", "endpointId": "2bafdbf7-6371-4118-a5b5-bab34e5acb67", "aggregateId": "invoice-enabled"}', '{"causation-id": "01a2cc43-46ff-7419-bc8e-97e85b19ad09", "correlation-id": "2bafdbf7-6371-4118-a5b5-bab34e5acb67", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"8cfd069dd329538820eece973954478b\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-31 13:21:32.952438+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-4f55-774c-8d99-724545b62b80', 'invoice', 'invoice-failing', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-31T13:21:31.015Z\",\"data\":{\"id\":\"invoice-failing\",\"note\":\"Größe 😀\"}}", "endpointId": "170cba7d-c5ae-4488-9382-22a6a0c0a3e2", "aggregateId": "invoice-failing"}', '{"causation-id": "01a2cc43-477d-74d7-9025-618301ef0d3c", "correlation-id": "170cba7d-c5ae-4488-9382-22a6a0c0a3e2", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"36a380590931c17fcdf484669aa91d94\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-31 13:21:33.034313+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-51da-770d-8141-4a398e72927f', 'webhook-endpoint', 'd626cb89-8e35-47b6-a5f3-463fdb4fdd48', 'webhook.endpoint-disabled', '{"url": "http://127.0.0.1:32991/gone", "reason": "gone", "tenant": "gone", "endpointId": "d626cb89-8e35-47b6-a5f3-463fdb4fdd48"}', '{"causation-id": "01a2cc43-47f1-7795-81c1-b1973176141e", "correlation-id": "d626cb89-8e35-47b6-a5f3-463fdb4fdd48", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{}', '2026-12-31 13:21:33.666079+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-5a81-756d-bc9d-ba7c273ac1dc', 'order', 'erased', 'order.audited', '{"id": "erased", "step": 2}', '{}', 1, 2, '{audited}', '2026-12-31 13:21:35.876681+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-5b00-77be-8a49-d069905ffc04', 'webhook-endpoint', '2bafdbf7-6371-4118-a5b5-bab34e5acb67', 'webhook.endpoint-changed', '{"change": "enabled", "endpointId": "2bafdbf7-6371-4118-a5b5-bab34e5acb67"}', '{}', 1, NULL, '{customer-webhooks-unsent}', '2026-12-31 13:21:36.004804+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-5b2d-7402-9fc9-3db49fdcef5e', 'invoice', 'invoice-queued', 'invoice.paid', '{"id": "invoice-queued", "tenant": "rotated"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-31 13:21:36.05265+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-5b54-736d-a419-c6fc45e129a6', 'item', 'priced', 'item.priced', '{"at": "1970-01-01T00:00:00.000Z", "id": "priced", "cents": 12.5}', '{}', 1, NULL, '{prices}', '2026-12-31 13:21:36.110099+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-5c21-761d-bc7b-825e420443d6', 'inbox.provider', 'large-request', 'inbox.provider.paid', '{"id": "large-request", "type": "paid", "source": "HTTP", "headers": {}, "payload": {"id": "large-request", "data": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"}, "version": 1, "stablePath": ["data"], "stableContent": {"contentDigest": "ea9708af3469073b9e8d5b2e27b863d73eae50b47fe0a3585cc5e1231cf158da"}}', '{}', 1, NULL, '{provider}', '2026-12-31 13:21:36.315329+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-8f12-717f-afd2-2542c71a80b6', 'invoice', 'invoice-logged', 'invoice.paid', '{"id": "invoice-logged", "tenant": "logged"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-31 13:21:49.385592+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-9330-72cc-8d21-b298dd5dc624', 'invoice', 'invoice-logged', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-31T13:21:49.385Z\",\"data\":{\"id\":\"invoice-logged\"}}", "endpointId": "0f93ece2-dba4-4858-a6dc-cce2f78dc7b0", "aggregateId": "invoice-logged"}', '{"causation-id": "01a2cc43-8f12-717f-afd2-2542c71a80b6", "correlation-id": "0f93ece2-dba4-4858-a6dc-cce2f78dc7b0", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"621670631ca6274fb0c874a46497da05\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-31 13:21:50.402459+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-9d69-70af-bac7-f2f0caf9baae', 'invoice', 'invoice-reported', 'invoice.paid', '{"id": "invoice-reported", "tenant": "reported"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-31 13:21:53.005265+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-9e45-715c-9d92-9f310d24d644', 'invoice', 'invoice-reported', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-31T13:21:53.005Z\",\"data\":{\"id\":\"invoice-reported\"}}", "endpointId": "395c7047-562f-403d-abb7-83bf80b18670", "aggregateId": "invoice-reported"}', '{"causation-id": "01a2cc43-9d69-70af-bac7-f2f0caf9baae", "correlation-id": "395c7047-562f-403d-abb7-83bf80b18670", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"201de8d8d7b0f5601825adbd14b2d94e\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-31 13:21:53.239658+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-a27f-75ce-9707-be3ba6ccf6b8', 'webhook-endpoint', '395c7047-562f-403d-abb7-83bf80b18670', 'webhook.endpoint-failing', '{"url": "http://127.0.0.1:38833/reported", "tenant": "reported", "endpointId": "395c7047-562f-403d-abb7-83bf80b18670", "failingSince": "2026-12-31T11:21:53.541Z"}', '{"causation-id": "01a2cc43-9d69-70af-bac7-f2f0caf9baae", "correlation-id": "395c7047-562f-403d-abb7-83bf80b18670", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2026-12-31 13:21:54.304772+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-a452-73e5-9c19-06e5587a012a', 'invoice', 'invoice-mended', 'invoice.paid', '{"id": "invoice-mended", "tenant": "mended"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-31 13:21:54.771704+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-a547-725f-9192-ea7be29fb377', 'invoice', 'invoice-mended', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-31T13:21:54.771Z\",\"data\":{\"id\":\"invoice-mended\"}}", "endpointId": "3bac5e18-8aeb-4e64-912b-a9330842986d", "aggregateId": "invoice-mended"}', '{"causation-id": "01a2cc43-a452-73e5-9c19-06e5587a012a", "correlation-id": "3bac5e18-8aeb-4e64-912b-a9330842986d", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"027088b91571515b889624764f165e89\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-31 13:21:55.04285+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-f7f3-7421-8179-820d756cd5e7', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-31 13:22:16.185689+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-ad88-7519-a91d-dd501f90bb54', 'webhook-endpoint', '3bac5e18-8aeb-4e64-912b-a9330842986d', 'webhook.endpoint-recovered', '{"url": "http://127.0.0.1:38833/mended", "tenant": "mended", "endpointId": "3bac5e18-8aeb-4e64-912b-a9330842986d"}', '{"causation-id": "01a2cc43-a452-73e5-9c19-06e5587a012a", "correlation-id": "3bac5e18-8aeb-4e64-912b-a9330842986d", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2026-12-31 13:21:57.131604+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-ae3b-74d0-9ea1-8f9654b9f8c3', 'invoice', 'invoice-resent', 'invoice.paid', '{"id": "invoice-resent", "tenant": "resent"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-31 13:21:57.30904+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-aee2-75dc-9174-1a79de6c6d7f', 'invoice', 'invoice-resent', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-31T13:21:57.309Z\",\"data\":{\"id\":\"invoice-resent\"}}", "endpointId": "9267bc6b-a4f5-4918-9e5e-347c7ad14107", "aggregateId": "invoice-resent"}', '{"causation-id": "01a2cc43-ae3b-74d0-9ea1-8f9654b9f8c3", "correlation-id": "9267bc6b-a4f5-4918-9e5e-347c7ad14107", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"097e48942510ec11d7c97c136c248f0f\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-31 13:21:57.4762+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-b00e-70f2-817e-7ec1935c8e8c', 'invoice', 'invoice-unsubscribed', 'invoice.paid', '{"id": "invoice-unsubscribed", "tenant": "unsubscribed"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-31 13:21:57.777422+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-b09d-74fa-bce1-7bd7221bd43b', 'invoice', 'invoice-unsubscribed', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-31T13:21:57.777Z\",\"data\":{\"id\":\"invoice-unsubscribed\"}}", "endpointId": "4160d87c-3946-4ee7-b140-7de0a13772ab", "aggregateId": "invoice-unsubscribed"}', '{"causation-id": "01a2cc43-b00e-70f2-817e-7ec1935c8e8c", "correlation-id": "4160d87c-3946-4ee7-b140-7de0a13772ab", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"9ad4625f029f88199bc94b9ff0ad4dbd\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-31 13:21:57.9196+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-b1e4-771a-b319-e82a2ff252a6', 'invoice', 'invoice-skipped', 'invoice.paid', '{"id": "invoice-skipped", "tenant": "skipping"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-31 13:21:58.259426+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-b278-7778-a559-84710ae34c08', 'invoice', 'invoice-skipped', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-31T13:21:58.259Z\",\"data\":{\"id\":\"invoice-skipped\"}}", "endpointId": "a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330", "aggregateId": "invoice-skipped"}', '{"causation-id": "01a2cc43-b1e4-771a-b319-e82a2ff252a6", "correlation-id": "a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"30a38ac5dd77c3783b536457c6e54b0c\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-31 13:21:58.400141+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-b37f-70ff-9b35-3d307ff0bf51', 'invoice', 'invoice-not-skipped', 'invoice.paid', '{"id": "invoice-not-skipped", "tenant": "skipping"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-31 13:21:58.656071+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-b4bd-7044-9056-11fcce07dc5e', 'invoice', 'invoice-not-skipped', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-31T13:21:58.656Z\",\"data\":{\"id\":\"invoice-not-skipped\"}}", "endpointId": "a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330", "aggregateId": "invoice-not-skipped"}', '{"causation-id": "01a2cc43-b37f-70ff-9b35-3d307ff0bf51", "correlation-id": "a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"d661352aff0dec6edb600efb9c30c1bc\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-31 13:21:58.98384+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-b5e7-768f-be90-59f63e3a6742', 'user', 'cause', 'user.registered', '{"id": "cause"}', '{}', 1, NULL, '{open}', '2026-12-31 13:21:59.287145+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-b613-7468-b748-f32a2aa18306', 'mail', 'untraced', 'mail.requested', '{"id": "untraced"}', '{"causation-id": "foreign", "correlation-id": "foreign", "outbox-sensitive": "[[\"outbox:origin\",\"?\"]]"}', 1, NULL, '{mails}', '2026-12-31 13:21:59.319314+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-b641-7518-9ea3-99f4034bf806', 'report', 'retry-after', 'report.exported', '{"id": "retry-after"}', '{}', 1, NULL, '{reports}', '2026-12-31 13:21:59.362394+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-b9c3-7754-8fdf-39832526fc37', 'invoice', 'invoice-sealed', 'invoice.paid', '{"id": "invoice-sealed", "tenant": "sealed"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-31 13:22:00.262168+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-bafa-71e6-a908-10f3357c20c3', 'account', 'caused', 'account.opened', '{"id": "caused"}', '{"causation-id": "01a2cc43-b5e7-768f-be90-59f63e3a6742", "correlation-id": "01a2cc43-b5e7-768f-be90-59f63e3a6742", "outbox-sensitive": "[[\"outbox:origin\",\"6f5cee0c82f0c4e18f8055d30033933c\"]]"}', 1, NULL, '{welcome}', '2026-12-31 13:22:00.576157+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-bb1d-769d-b684-adae694c2274', 'invoice', 'invoice-sealed', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-31T13:22:00.262Z\",\"data\":{\"id\":\"invoice-sealed\"}}", "endpointId": "15df6393-b8a7-4308-adfc-098bcf50d8bd", "aggregateId": "invoice-sealed"}', '{"causation-id": "01a2cc43-b9c3-7754-8fdf-39832526fc37", "correlation-id": "15df6393-b8a7-4308-adfc-098bcf50d8bd", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"c64d2b8cee232be39a080511a26d72a5\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-31 13:22:00.608396+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-bbb2-7561-bd0d-43e809ebdb35', 'mail', 'caused-twice', 'mail.requested', '{"id": "caused-twice"}', '{"causation-id": "01a2cc43-bafa-71e6-a908-10f3357c20c3", "correlation-id": "01a2cc43-b5e7-768f-be90-59f63e3a6742", "outbox-sensitive": "[[\"outbox:origin\",\"6f5cee0c82f0c4e18f8055d30033933c\",\"ca68d4ee486c5ea82044f83a45848208\"]]"}', 1, NULL, '{mails}', '2026-12-31 13:22:00.761041+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-c994-75f8-be35-d187e4f5fa3f', 'webhook-endpoint', 'a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330', 'webhook.endpoint-changed', '{"change": "enabled", "sinceMs": 1798723318983, "perSecond": 100, "endpointId": "a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330", "discardSkipped": true}', '{}', 1, NULL, '{customer-webhooks-unsent}', '2026-12-31 13:22:04.310435+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-c9d6-715a-8abc-a7b274559c30', 'invoice', 'invoice-early', 'invoice.paid', '{"id": "invoice-early", "tenant": "late"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-31 13:22:04.375249+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-ca1c-767e-946c-3b1a25d2d0a2', 'refund', 'parsed', 'refund.issued', '{"at": "1970-01-01T00:00:00.000Z", "id": "parsed", "cents": 1250}', '{}', 1, NULL, '{refunds}', '2026-12-31 13:22:04.445858+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-f7a5-766a-91d1-9c662fc82bde', 'article', 'backfilled', 'article.published', '{"id": "backfilled", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-31 13:22:16.110219+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-f7c1-7479-88e9-9b338a704a5b', 'article', 'backfill-dead', 'article.published', '{"id": "backfill-dead", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-31 13:22:16.130738+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-f7c8-7308-809f-5ac9ffb70799', 'article', 'backfill-discarded', 'article.published', '{"id": "backfill-discarded", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-31 13:22:16.137578+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-f7cf-7108-a0f0-31bf9322e74d', 'article', 'backfill-replayed', 'article.published', '{"id": "backfill-replayed", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-31 13:22:16.146512+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-f7d8-775a-a9e9-0ee3133986f3', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-31 13:22:16.153974+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-f7e4-75c1-b1e1-011558e373d0', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, 1, '{site}', '2026-12-31 13:22:16.169341+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-f804-70ff-a939-08f0fbb61135', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, 2, '{site}', '2026-12-31 13:22:16.198346+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-f821-706d-83a2-6deee97f3f97', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 3}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-31 13:22:16.226828+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-f82c-7587-a089-a3351dd4e472', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 3}', '{"tenant": "a"}', 1, 3, '{site}', '2026-12-31 13:22:16.237891+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-f83e-73fe-b20f-92661207ba60', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 4}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-31 13:22:16.257856+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-f848-74cf-98f1-767e5b5a7cf1', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 4}', '{"tenant": "a"}', 1, 4, '{site}', '2026-12-31 13:22:16.266207+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-f859-701b-808e-3213f03fe8f1', 'article', 'overtaken', 'article.moved', '{"id": "overtaken", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, 1, '{site}', '2026-12-31 13:22:16.285992+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-f87c-73f9-b004-584ea9c1c9d7', 'article', 'overtaken', 'article.moved', '{"id": "overtaken", "to": ["site", "history"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, 2, '{site,history}', '2026-12-31 13:22:16.322161+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-f8a0-76fd-b2fb-7876872afea9', 'article', 'retired-dead', 'article.rewarded', '{"id": "retired-dead", "to": ["loyalty"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{loyalty}', '2026-12-31 13:22:16.353737+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-fd2e-77aa-b575-cf46dd8fd2e9', 'article', 'retired-pending', 'article.rewarded', '{"id": "retired-pending", "to": ["loyalty"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{loyalty}', '2026-12-31 13:22:17.521641+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc43-fe7e-716c-bd03-2f9afdca38e4', 'article', 'unserved', 'article.rewarded', '{"id": "unserved", "to": ["unserved"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{unserved}', '2026-12-31 13:22:17.857114+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc44-15bb-7219-a51d-e2734f917a2a', 'held-by-replay', 'held-by-replay', 'held-by-replay.changed', '{"id": "held-by-replay"}', '{}', 1, 1, '{registry}', '2026-12-31 13:22:23.853351+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc44-15cb-724b-a405-9fbdb533243e', 'held-by-replay', 'held-by-replay', 'held-by-replay.changed', '{"id": "held-by-replay"}', '{}', 1, 2, '{registry}', '2026-12-31 13:22:23.853594+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc44-15dc-72db-ab13-71081581a264', 'held-by-replay', 'held-by-replay', 'held-by-replay.changed', '{"id": "held-by-replay"}', '{}', 1, 3, '{registry}', '2026-12-31 13:22:23.853599+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc44-162d-7271-aff8-c176cfe0ad98', 'held-by-backfill', 'held-by-backfill', 'held-by-backfill.changed', '{"id": "held-by-backfill"}', '{}', 1, 1, '{registry}', '2026-12-31 13:22:23.920914+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc44-162d-7271-aff8-c627f913525f', 'held-by-backfill', 'held-by-backfill', 'held-by-backfill.changed', '{"id": "held-by-backfill"}', '{}', 1, 2, '{registry}', '2026-12-31 13:22:23.920953+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc44-162d-7271-aff8-cb353ba87353', 'held-by-backfill', 'held-by-backfill', 'held-by-backfill.changed', '{"id": "held-by-backfill"}', '{}', 1, 3, '{registry}', '2026-12-31 13:22:23.920957+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc44-164d-77b7-9640-0f1c7d79975d', 'hold-released', 'hold-released', 'hold-released.changed', '{"id": "hold-released"}', '{}', 1, 1, '{registry}', '2026-12-31 13:22:23.951974+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc44-164d-77b7-9640-10aad1995fea', 'hold-released', 'hold-released', 'hold-released.changed', '{"id": "hold-released"}', '{}', 1, 2, '{registry}', '2026-12-31 13:22:23.95201+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2cc44-164d-77b7-9640-17cf74c17840', 'hold-released', 'hold-released', 'hold-released.changed', '{"id": "hold-released"}', '{}', 1, 3, '{registry}', '2026-12-31 13:22:23.952015+00', NULL);
INSERT INTO public.outbox_event_dedupe VALUES ('\x47a4d1d93c5ec99ee0f90a4ecdb59925c265e6795fcdb2e4528dd2a9117789d0', '{01a2cc42-f991-71bc-95f0-1b7e412fe27a}', '2076-12-18 13:21:11.06254+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x62ff558dfbea0fcbc15d4df50cf8683d7e78a339152b99c9ed6122171cc35367', '{0311ecdd-a5ff-7bb8-9934-5bcfbbf5251e}', '2076-12-18 13:21:16.290337+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xe37bb922df1a37f60a5632a5bbb1bff1c35a309ad1ef0371ebb89013ed9b9f11', '{}', '2027-01-01 13:21:35.905341+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x6d920b83d452171e5b2f5fbc398bb85a51cfe6858e3c754c5f3de0a3017067eb', '{}', '2027-01-01 13:21:35.905341+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xe0d23f1cdc491b1bf93bec9ef8f79a6ff478420622fd3c59e04d576ac4b1d6d8', '{01a2cc43-5c21-761d-bc7b-825e420443d6}', '2027-01-30 13:21:36.315046+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xf509609951a00c23f81b4798d694c250be0d2c5bfdb2ca7a5bf2cd7a38e958a8', '{}', '2027-01-01 13:22:04.223567+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x1381d2e2fb7efa187cb4b29f41d70a3f336a78093bd88516544e2fca07a9b393', '{}', '2027-01-01 13:22:04.223567+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2cc43-0dc6-7983-bc9d-bb512e5de1c2', '2020-01-01 00:00:00+00', 1, NULL, NULL, 'order', 'overdue', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "overdue"}', 52, '{"tenant": "a"}', 1, 509298847813569136, '{later}', '2026-12-31 13:21:16.233407+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311ecdd-a5dd-78cb-a5f4-d2f76662b99f', '2076-12-18 13:21:16.256635+00', 2, NULL, NULL, 'order', 'future', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "future"}', 51, '{"tenant": "a"}', 1, -2944262585316666550, '{later}', '2026-12-31 13:21:16.256794+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311ecdd-a5de-7615-94a5-50fb89117808', '2076-12-18 13:21:16.256635+00', 3, NULL, NULL, 'order', 'future', 'order.later', '{"note": "Größe 😀", "step": 2, "orderId": "future"}', 51, '{"tenant": "a"}', 1, -2944262585316666550, '{later}', '2026-12-31 13:21:16.256825+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311ecdd-a5ff-7bb8-9934-5bcfbbf5251e', '2076-12-18 13:21:16.290337+00', 4, 'payment:1', '\x62ff558dfbea0fcbc15d4df50cf8683d7e78a339152b99c9ed6122171cc35367', 'order', 'cancelable', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "cancelable"}', 55, '{"tenant": "a"}', 1, -976202682046022780, '{later}', '2026-12-31 13:21:16.29052+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2cc46-1a30-7128-bdbe-ee1c7610afa2', '2026-12-31 13:24:36.025033+00', 5, 'webhook endpoint 2bafdbf7-6371-4118-a5b5-bab34e5acb67 enabled', NULL, 'webhook-endpoint', '2bafdbf7-6371-4118-a5b5-bab34e5acb67', 'webhook.endpoint-changed', '{"change": "enabled", "endpointId": "2bafdbf7-6371-4118-a5b5-bab34e5acb67"}', 72, '{}', 1, NULL, '{customer-webhooks-unsent}', '2026-12-31 13:21:36.025203+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2cc46-88c9-75f6-b5f6-42f4703bba55', '2026-12-31 13:25:04.342519+00', 6, 'webhook endpoint a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330 enabled', NULL, 'webhook-endpoint', 'a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330', 'webhook.endpoint-changed', '{"change": "enabled", "sinceMs": 1798723318983, "perSecond": 100, "endpointId": "a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330", "discardSkipped": true}', 134, '{}', 1, NULL, '{customer-webhooks-unsent}', '2026-12-31 13:22:04.342669+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311ecde-954c-7141-b481-cd8c7bfca3ca', '2076-12-18 13:22:17.549597+00', 8, NULL, NULL, 'article', 'retired-shared', 'article.rewarded', '{"id": "retired-shared", "to": ["site", "loyalty"], "note": "Größe 😀", "step": 1}', 78, '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-31 13:22:17.549739+00');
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
INSERT INTO public.outbox_lane VALUES ('memory', 0, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 1, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 2, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 3, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 4, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 5, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 6, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 7, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 8, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 9, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 10, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 11, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 12, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 13, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 14, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 15, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 16, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 17, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 18, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 19, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 20, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 21, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 22, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 23, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 24, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 25, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 26, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 27, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 28, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 29, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 30, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 31, 'shared', '2026-12-31 13:21:52.369456+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('chained', 0, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 1, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 2, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 3, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 4, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 5, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 6, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 7, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 8, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 9, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 10, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 11, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 12, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 13, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 14, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 15, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 16, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 17, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 18, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 19, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 20, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 21, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 22, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 23, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 24, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 25, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 26, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 27, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 28, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 29, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 30, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 31, 'shared', '2026-12-31 13:22:11.70294+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('audited', 0, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 1, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 2, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 3, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 4, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 5, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 6, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 7, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 8, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 9, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 10, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 11, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 12, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 13, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 14, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 15, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 16, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 17, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 18, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 19, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 20, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 21, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 22, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 23, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 24, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('audited', 25, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 26, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 27, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 28, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 29, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 30, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 31, 'shared', '2026-12-31 13:22:32.126137+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('site', 0, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 1, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 2, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 3, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 4, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 5, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 6, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 7, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 8, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 9, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 10, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 11, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 12, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 13, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 14, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 15, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 16, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 17, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 18, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 19, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 20, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 21, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 22, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 23, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 24, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 25, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 26, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 27, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 28, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 29, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 30, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 31, 'shared', '2026-12-31 13:23:16.725589+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 0, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 1, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 2, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 3, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 4, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 5, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 6, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 7, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 8, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 9, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 10, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 11, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 12, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 13, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 14, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 15, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 16, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('history', 17, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 18, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 19, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 20, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 21, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 22, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 23, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 24, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 25, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 26, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 27, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 28, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 29, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 30, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 31, 'shared', '2026-12-31 13:23:16.748412+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 14, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('index', 15, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 0, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 1, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 2, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 3, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('counter', 4, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('registry', 0, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 1, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 2, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 3, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 4, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 5, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 6, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 7, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 8, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 9, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 10, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 11, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 12, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 13, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 14, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 15, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 16, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 17, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 18, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 19, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 20, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 21, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 22, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 23, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 24, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 25, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 26, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 27, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 28, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 29, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 30, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 31, 'shared', '2026-12-31 13:23:24.317064+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 0, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 1, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 2, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 3, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 4, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 5, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 6, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 7, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 8, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 9, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 10, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 11, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 12, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 13, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 14, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 15, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 16, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 17, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 18, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 19, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 20, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 21, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 22, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 23, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 24, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 25, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 26, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 27, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 28, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 29, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 30, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 31, 'shared', '2026-12-31 13:23:26.052604+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_schema_version VALUES ('inbox', 3, 1, '2026-12-31 13:20:49.775323+00');
INSERT INTO public.outbox_schema_version VALUES ('outbox', 7, 1, '2026-12-31 13:20:51.44068+00');
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2cc43-4cf6-760c-bd5d-78f24ff81f03', '"public"."outbox_event"', '[{"atMs": 1798723293283, "status": 204, "durationMs": 198}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2cc43-4e48-70a6-916f-984844537a72', '"public"."outbox_event"', '[{"atMs": 1798723293303, "number": 1, "reason": "status", "status": 410, "durationMs": 297}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2cc43-4f55-774c-8d99-724545b62b80', '"public"."outbox_event"', '[{"atMs": 1798723293303, "number": 1, "reason": "status", "status": 500, "durationMs": 328}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2cc43-9330-72cc-8d21-b298dd5dc624', '"public"."outbox_event"', '[{"atMs": 1798723310571, "number": 1, "reason": "status", "status": 401, "response": "Größe 😀 [masked]", "durationMs": 250}, {"atMs": 1798723312868, "status": 204, "durationMs": 2}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2cc43-9e45-715c-9d92-9f310d24d644', '"public"."outbox_event"', '[{"atMs": 1798723313361, "number": 1, "reason": "status", "status": 400, "durationMs": 1}, {"atMs": 1798723314212, "number": 1, "reason": "status", "status": 400, "durationMs": 24}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2cc43-a547-725f-9192-ea7be29fb377', '"public"."outbox_event"', '[{"atMs": 1798723315246, "number": 1, "reason": "status", "status": 400, "durationMs": 26}, {"atMs": 1798723316185, "number": 1, "reason": "status", "status": 400, "durationMs": 1}, {"atMs": 1798723317074, "status": 204, "durationMs": 29}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2cc43-aee2-75dc-9174-1a79de6c6d7f', '"public"."outbox_event"', '[{"atMs": 1798723317538, "status": 204, "durationMs": 54}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2cc43-bb1d-769d-b684-adae694c2274', '"public"."outbox_event"', '[{"atMs": 1798723320838, "reason": "sender"}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2cc43-b09d-74fa-bce1-7bd7221bd43b', '"public"."outbox_event"', '[{"atMs": 1798723317995, "number": 1, "reason": "status", "status": 400, "durationMs": 1}]', true);
INSERT INTO public.outbox_webhook_endpoint VALUES ('662d01f9-183e-4fc6-840b-7a0a5e0fc914', 'rotated', 'http://127.0.0.1:32991/rotated', '{invoice.paid}', '[{"sealed": "TH+OJNiT0Yp1wTcs.45Wi8oRc+bxqndYNUVytm4ndw+GkIR44XwHSMqUwABS0nQoYaHhOZeHsZa9xkZcucDo=.VTVxdpqOBseNSwczBfyLbg=="}, {"sealed": "0ACL9r8jz24KZlsm.cUFvo+q4Z+84+aGkjM8SPYSjkWmKqRGxTp/3hXJMWiNZHR+vahbPN9KGMAmZIzebNh4=.Hlpx7GOpJVJLHv5wlJvLYw==", "expiresAtMs": 3375523291174}]', '2026-12-31 13:21:30.573701+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:21:30.573384+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('d00f8ff6-0b66-43b5-ba5f-a5b3ab15c0aa', 'disabled', 'http://127.0.0.1:32991/disabled', NULL, '[{"sealed": "xcERotX04T+L7wvn.zaldBt4KoH9LO3xkAWtCR8OR6APjQwy821NoMcJDie6RuKW9QnDvPrKhOthQZGXuwaE=.mbuUai0oMyeXaYuAx88Upg=="}]', '2026-12-31 13:21:30.706492+00', NULL, NULL, '2026-12-31 13:21:31.225241+00', 'manual', NULL, NULL, '2026-12-31 13:21:30.706401+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('d626cb89-8e35-47b6-a5f3-463fdb4fdd48', 'gone', 'http://127.0.0.1:32991/gone', NULL, '[{"sealed": "IhaOOP1Kpb11rQQp.PPg73BgZwLEyMwFXFLDC3Q7Osga3TrkWAHve+5ec0YMAJWUo9oXprpZ0WkMHyH9rzFk=.iQ6uCwTJgEASB8hLC1BVdQ=="}]', '2026-12-31 13:21:31.088446+00', NULL, NULL, '2026-12-31 13:21:33.611282+00', 'gone', NULL, NULL, '2026-12-31 13:21:31.088349+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('170cba7d-c5ae-4488-9382-22a6a0c0a3e2', 'failing', 'http://127.0.0.1:32991/failing', NULL, '[{"sealed": "jQsn2GQT0dVde3H0.MQk4dJVbkDeUPBWDTGjfoOkozLPPnUWR8MbbcpmJmN0BHoX1WRN537F2WpEJ7wYRrWU=.sWi7cnCHj4pdEFNp1NyS2Q=="}]', '2026-12-31 13:21:30.951105+00', '2026-12-31 13:21:33.6393+00', '2026-12-31 13:21:33.6393+00', NULL, NULL, NULL, NULL, '2026-12-31 13:21:30.950964+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('2bafdbf7-6371-4118-a5b5-bab34e5acb67', 'enabled', 'http://127.0.0.1:32991/enabled', NULL, '[{"sealed": "RlH1V89qk8wT/u39.ZOBr9JhB5DW0q+SAFXUOd9Y1EeZFFcIxWiN1LOAoUVDW3dL6DLAmYZsnpDtCziiHo8M=.u9xSJIgDJzfuYvNWZV8AKw=="}]', '2026-12-31 13:21:30.812684+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:21:30.812514+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('0f93ece2-dba4-4858-a6dc-cce2f78dc7b0', 'logged', 'http://127.0.0.1:38833/logged', NULL, '[{"sealed": "KjaUz0C70XBx7s9X.XcQpTBGnpPgt+SD9K0GTQykgIUeeVNReBe9tNOyAkVtCxdfBg+TvJZj1tQN/Z2Lz0r0=.lZ5khWPISFGah5L0o9dRnQ=="}]', '2026-12-31 13:21:49.298892+00', NULL, '2026-12-31 13:21:50.922382+00', NULL, NULL, 'Größe 😀', '{"names": ["x-api-key"], "sealed": "1idLWJKj21zewupw.OhQSjGnbUsVC7/iGsyjz7n69qUU3fpC/iThIq4/D8MN65qQ=.bTEg5kxOCUo9iI4AQVJoxQ=="}', '2026-12-31 13:21:49.298771+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('395c7047-562f-403d-abb7-83bf80b18670', 'reported', 'http://127.0.0.1:38833/reported', NULL, '[{"sealed": "yAc0xaTT+kUnXLjz.LjO1hbxotpVHtlrx6TXeqPHk8X12I6mb24FY2sUX0nS5NjfLLJAKPJNhmVQmCOz7U74=.XVQotStVJ/7VZ+nFkxpuaQ=="}]', '2026-12-31 13:21:52.989378+00', '2026-12-31 11:21:53.541355+00', '2026-12-31 13:21:54.237189+00', NULL, NULL, NULL, NULL, '2026-12-31 13:21:52.98925+00', '2026-12-31 13:21:54.298997+00');
INSERT INTO public.outbox_webhook_endpoint VALUES ('3bac5e18-8aeb-4e64-912b-a9330842986d', 'mended', 'http://127.0.0.1:38833/mended', NULL, '[{"sealed": "I5HYWxspMy4MR5/H.9DJ2QV/du7O4++ddmRASyh5wfVpnKx6E8xmXCRdOFU0/JPEuls7cZo/u+xSR8Vvvrtw=.eH/yx4qZKQyfmMBdTuBzzw=="}]', '2026-12-31 13:21:54.732039+00', NULL, '2026-12-31 13:21:56.191406+00', NULL, NULL, NULL, NULL, '2026-12-31 13:21:54.731902+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('9267bc6b-a4f5-4918-9e5e-347c7ad14107', 'resent', 'http://127.0.0.1:38833/resent', NULL, '[{"sealed": "QS5sSn+xPEaJtQYw.UheayqEw22bpGbKkOph1rKS6o/W7JRLgh6pR6CA5Cw45ymMVxW5jBW0FPSMP6/WEHKM=.x+11L6mV8NmYJidpVSaO1w=="}]', '2026-12-31 13:21:57.281944+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:21:57.281851+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('4160d87c-3946-4ee7-b140-7de0a13772ab', 'unsubscribed', 'http://127.0.0.1:38833/unsubscribed', '{invoice.voided}', '[{"sealed": "DMcCl3scP5ULrwGL.jhcfcuSmLYN52woxUkviHfkfF0AWfcjlivgi/V6+Ob4777neTD13cdQvzZb33Mb1kr0=.e1hHxRPVR9wlFn3i2NRf5A=="}]', '2026-12-31 13:21:57.751775+00', '2026-12-31 13:21:57.999862+00', '2026-12-31 13:21:57.999862+00', NULL, NULL, NULL, NULL, '2026-12-31 13:21:57.751597+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('15df6393-b8a7-4308-adfc-098bcf50d8bd', 'sealed', 'http://127.0.0.1:38833/sealed', NULL, '[{"sealed": "iOPvEq4CJVGfZ29b.CpNGBZulGkxR47RQBPI2717Gl+1ZzFer8C8vsMn5Bg84z5sr7aF97zBOEoC4bKpDxMo=.MS7t2sDqeN5TNCLkR0AJSg=="}]', '2026-12-31 13:22:00.182865+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:22:00.182729+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('a25eaaf6-7bfb-4aa6-bd8a-8cd4ac0ec330', 'skipping', 'http://127.0.0.1:38833/skipping', NULL, '[{"sealed": "9aN7wAoJl/D7M0IK.LkI/iIeTHxr3yJTBMoDFjjfyuU5QfpbvAPmiiHXZd4q6SCqNw1K7mxqrvZdVlgwi6ok=.ZlqrMABAIRkA5Fnkib02mA=="}]', '2026-12-31 13:21:58.173803+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:21:58.173671+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('af1fb4d8-45ca-443a-afd4-ad4587538f81', 'late', 'http://127.0.0.1:38833/late', NULL, '[{"sealed": "ww+Mkun5M3x8IzOK.9fxrmLIgnLPVlZ/4JIrw+C8xazTuaOtd/JdG/Pyhp84ZN261+iF989/exiFw1wzUiFM=./Rep7hXXTzhjx+ghyCRj9Q=="}]', '2026-12-31 13:22:04.407661+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-31 13:22:04.407509+00', NULL);
INSERT INTO public.processed_events VALUES ('shipping', 'processed', 'order.placed', '\xdd72bda3798c8bfe267a8df79bef035e7988b960303ff6131f417d74bc9c6bbf', '42', '2026-12-31 13:20:56.590172+00', NULL);
INSERT INTO public.processed_events VALUES ('billing', 'fifth', 'order.step', '\xc65546df09dafe5a239d43e0fd403b54fcae46746ff818f72f73dc5c9f3ffe95', NULL, '2026-12-31 13:21:16.359595+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2cc43-45f8-740d-9ad5-93d2fd3726c4', 'invoice.paid', '\x69b38f4d33cb1d221f29d5212ec6dac884b8fd46eb0ee5c12cbe34a107fa5023', NULL, '2026-12-31 13:21:32.285874+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2cc43-4685-7593-8d97-9e9a71c0f1e2', 'invoice.paid', '\xfe8cafe999b59dcebe6e555fe61917db95de51325f959a1677234f7db43cc87f', NULL, '2026-12-31 13:21:32.298197+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2cc43-47f1-7795-81c1-b1973176141e', 'invoice.paid', '\xe2efd696edfcec2dec718d70f373e1520a5c017102d7dbaa3830b78599cf1cbd', NULL, '2026-12-31 13:21:32.568078+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2cc43-46ff-7419-bc8e-97e85b19ad09', 'invoice.paid', '\xfea0a0a4b291fbb89b1db9922ef4babc685a2599b04d09ed6a880159357dd47f', NULL, '2026-12-31 13:21:32.902634+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2cc43-477d-74d7-9025-618301ef0d3c', 'invoice.paid', '\x9eacafff3c4cce56315c4423d26e245bdf74b3b5479f37cd69b82d5cf7f636d7', NULL, '2026-12-31 13:21:32.974568+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2cc43-8f12-717f-afd2-2542c71a80b6', 'invoice.paid', '\x0756546c0727cdb04e2facfa5b9042a8b187b5bfe8ef0ccb0b97c35f6482321a', NULL, '2026-12-31 13:21:50.296766+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2cc43-9d69-70af-bac7-f2f0caf9baae', 'invoice.paid', '\x9e7429d08a0d70d117d4bdb0a976d9611ae9afc54af4d484d3813fb77d2c129e', NULL, '2026-12-31 13:21:53.173622+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2cc43-a452-73e5-9c19-06e5587a012a', 'invoice.paid', '\x7a0c09feb08177e1e4a34954c91051e37dc9e255236b59b0c519fe2f5e7b7d55', NULL, '2026-12-31 13:21:54.986043+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2cc43-ae3b-74d0-9ea1-8f9654b9f8c3', 'invoice.paid', '\xc974edf3258e082eb52d1625561e7602160736ad7907938397bfe798df03a228', NULL, '2026-12-31 13:21:57.456054+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2cc43-b00e-70f2-817e-7ec1935c8e8c', 'invoice.paid', '\xc87617fb9ec90dc52f96442f0a230ba4bb7517f495d7e6c929f53355fef87e5a', NULL, '2026-12-31 13:21:57.873495+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2cc43-b1e4-771a-b319-e82a2ff252a6', 'invoice.paid', '\xcae0c2eed1ca86822855dc363655c2e8dc6509e1cc1b9ad8b1b23d7006a6b1fd', NULL, '2026-12-31 13:21:58.369394+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2cc43-b37f-70ff-9b35-3d307ff0bf51', 'invoice.paid', '\xf32dafd260563413fab7a17b1343e4e9fef8e7b920b5ebfd7eba11daab1edf01', NULL, '2026-12-31 13:21:58.958811+00', NULL);
INSERT INTO public.processed_events VALUES ('import', 'foreign', 'user.imported', '\x450e62f7c74f787dab6240759c2d183b563326a662c9b7845fd085f40de84607', NULL, '2026-12-31 13:21:59.309831+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2cc43-b9c3-7754-8fdf-39832526fc37', 'invoice.paid', '\x2c208a407d10970cb60eb965d1fb7cb8a0caf91e483bf00821090acb58ec7727', NULL, '2026-12-31 13:22:00.463853+00', NULL);
INSERT INTO public.processed_events VALUES ('open', '01a2cc43-b5e7-768f-be90-59f63e3a6742', 'user.registered', '\x4446dfaa755814dde82c5ce61c8a22132dc26bcf1c1c1138ecb43635d12de01c', NULL, '2026-12-31 13:22:00.494556+00', NULL);
INSERT INTO public.processed_events VALUES ('welcome', '01a2cc43-bafa-71e6-a908-10f3357c20c3', 'account.opened', '\xe400d9e525550e792d97a99498b25a0e4db268d4b003512a7021cd1151e2582e', NULL, '2026-12-31 13:22:00.739005+00', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (1, 'shipping', 'failing', 'order.placed', 1, 'the handler failed', '2026-12-31 13:20:57.944024+00', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (2, 'shipping', 'parked', 'order.placed', 1, 'the handler failed', '2026-12-31 13:20:57.960367+00', '2026-12-31 13:20:57.960367+00', 'a queue', '', '{}', '\x7b227370656376657273696f6e223a22312e30222c226964223a227061726b6564222c22736f75726365223a222f6f222c2274797065223a226f726465722e706c61636564222c2264617461223a7b226f726465724964223a2230313938633064652d303030302d373030302d383030302d303030303030303030303031222c22616d6f756e7443656e7473223a3130307d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (3, 'billing', 'deferred', 'order.placed', 0, 'the handler failed', '2026-12-31 13:21:17.736932+00', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (5, 'billing', 'binary', 'order.placed', 1, 'the handler failed', '2026-12-31 13:21:17.788562+00', '2026-12-31 13:21:17.788562+00', 'a queue', 'application/octet-stream', '{"tenant": "Größe"}', '\x00ff', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (6, 'partner', 'uncommitted', 'signed', 1, 'TransactionNotCommittedError [OUTBOX_TRANSACTION_NOT_COMMITTED]: event uncommitted was acknowledged and then rolled back. Redrive it, or send it again. Exclude the route from that middleware, and use "aroundHandler" for its settings.: caused by Error: rolled back', '2026-12-31 13:22:01.922502+00', '2026-12-31 13:22:01.922502+00', 'HTTP route Partner.receive', 'application/json', '{}', '\x7b226576656e74223a7b226964223a22756e636f6d6d6974746564222c22736f75726365223a2248545450222c2274797065223a227369676e6564222c227061796c6f6164223a7b226964223a22756e636f6d6d6974746564222c226e6f7465223a224772c3b6c39f6520f09f9880227d2c2268656164657273223a7b7d2c2276657273696f6e223a317d2c2273657474696e6773223a7b226170702e74656e616e74223a226e6f727468227d7d', NULL);
INSERT INTO public.processed_events_operation OVERRIDING SYSTEM VALUE VALUES (1, '2026-12-31 13:21:17.755781+00', 'operator', 'inbox-discard', 'fixture', '{"consumers": ["billing"], "messageIds": ["discarded"]}', 1);
INSERT INTO public.processed_events_sequence VALUES ('billing', '\xc1646a4dbd4088dd68f49aae5ac4be9797d992e01f69e7fa2b0b6ee7a9e55932', '5');
INSERT INTO public.processed_events_sequence VALUES ('billing', '\xfc3574b9e2be0254507474283fb79426fb3ba4a5403429a1c8a167aaaee5123e', '{"sequence":"5"}');
SELECT pg_catalog.setval('public.outbox_delivery_id_seq', 128, true);
SELECT pg_catalog.setval('public.outbox_delivery_operation_id_seq', 28, true);
SELECT pg_catalog.setval('public.outbox_delivery_relay_mode', 1, false);
SELECT pg_catalog.setval('public.outbox_delivery_token', 257, true);
SELECT pg_catalog.setval('public.outbox_event_scheduled_place_seq', 8, true);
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
CREATE INDEX outbox_event_created_at ON public.outbox_event USING brin (created_at);
CREATE INDEX outbox_event_dedupe_expiry ON public.outbox_event_dedupe USING btree (expires_at);
CREATE INDEX outbox_event_left_created_at_id_type_idx ON public.outbox_event USING btree ("left"((headers ->> 'correlation-id'::text), 255), created_at, id, type) WHERE ('customer-webhooks'::text = ANY (destinations));
CREATE INDEX outbox_event_scheduled_due ON public.outbox_event_scheduled USING btree (due_at, place);
CREATE INDEX outbox_event_scheduled_key ON public.outbox_event_scheduled USING btree (cancel_key) WHERE (cancel_key IS NOT NULL);
CREATE INDEX outbox_event_scheduled_ord ON public.outbox_event_scheduled USING btree (ordering_key, due_at, place) WHERE (ordering_key IS NOT NULL);
CREATE INDEX outbox_event_scheduled_to ON public.outbox_event_scheduled USING btree (hash_array_extended(destinations, (0)::bigint));
CREATE INDEX outbox_event_wal_xid ON public.outbox_event USING brin ((((wal_xid)::text)::bigint)) WITH (autosummarize='on');
CREATE INDEX processed_events_failed_at ON public.processed_events_failed USING btree (failed_at);
CREATE INDEX processed_events_processed_at ON public.processed_events USING btree (processed_at);
CREATE TRIGGER remove_erased AFTER UPDATE OF lease_until ON public.outbox_delivery FOR EACH ROW WHEN ((old.is_erased AND ((new.lease_until IS NULL) OR (new.lease_version <> old.lease_version)))) EXECUTE FUNCTION public.outbox_delivery_remove();
CREATE TRIGGER resume_after_delete AFTER DELETE ON public.outbox_delivery FOR EACH ROW WHEN ((old.has_waiters AND ((old.status = 0) OR old.holds_key))) EXECUTE FUNCTION public.outbox_delivery_resume();
CREATE TRIGGER resume_after_update AFTER UPDATE OF status, holds_key ON public.outbox_delivery FOR EACH ROW WHEN (
        CASE
            WHEN (new.status = 0) THEN (new.is_waiting AND (old.status <> 0))
            ELSE (old.has_waiters AND (NOT new.holds_key))
        END) EXECUTE FUNCTION public.outbox_delivery_resume();
GRANT SELECT ON SEQUENCE public.outbox_delivery_relay_mode TO PUBLIC;
