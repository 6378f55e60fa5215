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
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (9, '01a2c62c-df30-777a-b4f8-9c421060bc86', 'memory', 3531214584680711034, 26, 0, false, 49, 0, 0, '2026-12-30 08:59:19.220303+00', NULL, NULL, 17529144, NULL, '2026-12-30 08:59:19.220303+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (6, '01a2c62c-df2a-742c-934f-cc2326977503', 'memory', 3531214584680711034, 26, 1, true, 49, 1, 0, '2026-12-30 08:59:19.220286+00', NULL, NULL, 17529144, 'responded 422', '2026-12-30 08:59:19.220286+00', NULL, '[{"at": "2026-12-30T08:59:19.253911+00:00", "error": "responded 422", "attempt": 1}]', false, true, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (2, '01a2c62c-dcb8-706e-995a-a0bc8b1974c7', 'memory', 3198945319346908254, 30, 2, false, 54, 1, 0, '2026-12-30 08:59:18.589334+00', NULL, NULL, 8162171, NULL, '2026-12-30 08:59:18.589334+00', '2026-12-30 08:59:18.712016+00', NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (10, '01a2c62c-df36-727a-b029-9513edc04e70', 'other', NULL, NULL, 0, false, 56, 0, 0, '2026-12-30 08:59:20.126096+00', NULL, NULL, 18504923, 'destination unreachable: connection refused', '2026-12-30 08:59:19.22387+00', NULL, NULL, false, false, 0, false, '2026-12-30 08:59:19.273457+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (8, '01a2c62c-df2a-742c-934f-d546e6f8c06b', 'memory', 3138784988434991054, 14, 0, true, 53, 0, 3, '2026-12-30 08:59:19.864067+00', NULL, NULL, 17529144, 'responded 422', '2026-12-30 08:59:19.220297+00', NULL, '[{"at": "2026-12-30T08:59:19.254042+00:00", "error": "responded 422", "attempt": 1}, {"at": "2026-12-30T08:59:19.864075+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, '2026-12-30 08:59:19.864083+00', NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (12, '01a2c62c-e1c4-7478-9d93-0ea602381f8d', 'memory', -2646137609640480637, 3, 0, false, 52, 0, 0, '2026-12-30 08:59:19.878119+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:19.878119+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (13, '01a2c62c-e1c4-7478-9d93-12951368a913', 'memory', -2646137609640480637, 3, 0, false, 52, 0, 0, '2026-12-30 08:59:19.878183+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:19.878183+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (14, '01a2c62c-e1c4-7478-9d93-163e1296967c', 'other', NULL, NULL, 0, false, 51, 0, 0, '2026-12-30 08:59:19.878192+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:19.878192+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (4, '01a2c62c-df2a-742c-934f-c4ac5366d6c5', 'memory', -8585345737115112284, 4, 0, true, 53, 1, 0, '2026-12-30 09:30:09.402794+00', NULL, NULL, 17529144, 'responded 500', '2026-12-30 08:59:19.220192+00', NULL, '[{"at": "2026-12-30T08:59:19.253584+00:00", "error": "responded 500", "attempt": 1}]', false, false, 0, false, '2026-12-30 08:59:19.250126+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (5, '01a2c62c-df2a-742c-934f-ca844b063561', 'memory', 6039738314966916317, 29, 0, true, 53, 0, 0, '2026-12-30 09:59:19.253866+00', NULL, NULL, 17529144, 'deferred: not yet', '2026-12-30 08:59:19.220277+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (11, '01a2c62c-e198-7328-bede-f0ead22a06c8', 'memory', 4794054482570354649, 25, 0, false, 51, 1, 0, '2026-12-30 08:59:19.836488+00', 'fixture', '2026-12-30 08:59:49.859007+00', 22401854, NULL, '2026-12-30 08:59:19.836488+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (16, '01a2c62c-f2f0-75ad-8804-3f85e0f12c2b', 'chained', 2598036521121182813, 29, 0, false, 60, 0, 0, '2026-12-30 08:59:24.283514+00', NULL, NULL, 28506073, NULL, '2026-12-30 08:59:24.283514+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (17, '01a2c62c-f2f0-75ad-8804-4235e21d8689', 'chained', 2598036521121182813, 29, 0, false, 60, 0, 0, '2026-12-30 08:59:24.283524+00', NULL, NULL, 28506073, NULL, '2026-12-30 08:59:24.283524+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (19, '01a2c62c-f30a-74cb-90d1-153ca3740a7f', 'chained', 3912047141850050093, 13, 0, false, 56, 0, 0, '2026-12-30 08:59:24.300221+00', NULL, NULL, 28506073, NULL, '2026-12-30 08:59:24.300221+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (20, '01a2c62c-f30a-74cb-90d1-197aa9787f83', 'chained', 3912047141850050093, 13, 0, false, 56, 0, 0, '2026-12-30 08:59:24.300254+00', NULL, NULL, 28506073, NULL, '2026-12-30 08:59:24.300254+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (15, '01a2c62c-f2ea-737b-94d5-1a4c451cd132', 'chained', 2598036521121182813, 29, 0, true, 60, 1, 0, '2026-12-30 09:11:54.323645+00', NULL, NULL, 28506073, 'responded 500', '2026-12-30 08:59:24.283418+00', NULL, '[{"at": "2026-12-30T08:59:24.623654+00:00", "error": "responded 500", "attempt": 1}]', false, true, 0, false, '2026-12-30 08:59:24.621304+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (18, '01a2c62c-f30a-74cb-90d1-123c3372b963', 'chained', 3912047141850050093, 13, 1, true, 56, 1, 0, '2026-12-30 08:59:24.300163+00', NULL, NULL, 28506073, 'responded 422', '2026-12-30 08:59:24.300163+00', NULL, '[{"at": "2026-12-30T08:59:24.623782+00:00", "error": "responded 422", "attempt": 1}]', false, true, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (21, '01a2c62c-f311-7199-bfb4-f778c239c4d6', 'chained', 7663906213480179022, 14, 1, false, 53, 1, 0, '2026-12-30 08:59:24.307544+00', NULL, NULL, 28506073, 'responded 422', '2026-12-30 08:59:24.307544+00', NULL, '[{"at": "2026-12-30T08:59:24.623845+00:00", "error": "responded 422", "attempt": 1}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (25, '01a2c62c-f47a-7667-b2b8-50ea968859fe', 'limited', NULL, NULL, 0, false, 52, 0, 0, '2026-12-30 08:59:24.670396+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:24.670396+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (26, '01a2c62c-f47a-7667-b2b8-57d706243e3a', 'down', NULL, NULL, 0, false, 49, 0, 0, '2026-12-30 09:35:26.480086+00', NULL, NULL, 34741051, 'destination unreachable: connection refused', '2026-12-30 08:59:24.670406+00', NULL, NULL, false, false, 0, false, '2026-12-30 08:59:24.720408+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (27, '01a2c62c-f4b9-705d-b459-a2e9b813fb3b', 'crashing', NULL, NULL, 0, false, 52, 3, 0, '2026-12-30 08:59:24.730537+00', 'fixture', '2026-12-30 08:59:55.91614+00', 52196274, NULL, '2026-12-30 08:59:24.730537+00', NULL, '[{"at": "2026-12-30T08:59:25.443629+00:00", "error": "the lease of the last attempt ended without an outcome (process died or hung)", "attempt": 1}, {"at": "2026-12-30T08:59:25.943812+00:00", "error": "the lease of the last attempt ended without an outcome (process died or hung)", "attempt": 2}]', false, false, 2, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (28, '01a2c62c-f312-700b-860e-364cccfcfe85', 'chained', -7196170306861064110, 18, 0, false, 58, 0, 5, '2026-12-30 08:59:25.969631+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:25.969631+00', NULL, '[{"at": "2026-12-30T08:59:25.969617+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (36, '01a2c62d-080c-775b-a753-a84e800b15b7', 'customer-webhooks', NULL, NULL, 1, false, 231, 1, 0, '2026-12-30 08:59:29.678546+00', NULL, NULL, 64331027, 'endpoint f3ebfa22-8615-4082-ac9b-c1d81d91679a: the endpoint is disabled.', '2026-12-30 08:59:29.678546+00', NULL, '[{"at": "2026-12-30T08:59:29.776408+00:00", "error": "endpoint f3ebfa22-8615-4082-ac9b-c1d81d91679a: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'f3ebfa22-8615-4082-ac9b-c1d81d91679a', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (38, '01a2c62d-0834-72b0-bf57-11df043e9c8f', 'customer-webhooks', NULL, NULL, 1, false, 229, 1, 0, '2026-12-30 08:59:29.719254+00', NULL, NULL, 64331027, 'endpoint f69c5b28-e205-46d8-9bab-4b694b7247df: the endpoint is disabled.', '2026-12-30 08:59:29.719255+00', NULL, '[{"at": "2026-12-30T08:59:29.776552+00:00", "error": "endpoint f69c5b28-e205-46d8-9bab-4b694b7247df: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'f69c5b28-e205-46d8-9bab-4b694b7247df', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (39, '01a2c62d-083c-760f-ba20-f0216949f0bd', 'customer-webhooks', NULL, NULL, 0, false, 229, 1, 0, '2026-12-30 09:59:29.832379+00', NULL, NULL, 64331027, 'endpoint b374113c-0074-4f6e-93eb-2c9b8a1460b6: the server responded 500.', '2026-12-30 08:59:29.726293+00', NULL, '[{"at": "2026-12-30T08:59:29.832379+00:00", "error": "endpoint b374113c-0074-4f6e-93eb-2c9b8a1460b6: the server responded 500.", "attempt": 1}]', false, false, 0, false, '2026-12-30 08:59:29.832003+00', NULL, 'b374113c-0074-4f6e-93eb-2c9b8a1460b6', 'endpoint:b374113c-0074-4f6e-93eb-2c9b8a1460b6', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (37, '01a2c62d-081e-751c-8b25-ab48ba6e379b', 'customer-webhooks', NULL, NULL, 0, false, 223, 1, 0, '2026-12-30 09:59:29.844004+00', NULL, NULL, 64331027, 'endpoint 4820eee9-6f90-4363-b5d7-5b19ec364283: the server responded 410.', '2026-12-30 08:59:29.695723+00', NULL, '[{"at": "2026-12-30T08:59:29.844005+00:00", "error": "endpoint 4820eee9-6f90-4363-b5d7-5b19ec364283: the server responded 410.", "attempt": 1}]', false, false, 0, false, '2026-12-30 08:59:29.842904+00', NULL, '4820eee9-6f90-4363-b5d7-5b19ec364283', 'endpoint:4820eee9-6f90-4363-b5d7-5b19ec364283', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (40, '01a2c62d-0941-75ce-b99b-50a6a2f77441', 'audited', -9210661910680325884, 4, 0, false, 24, 1, 0, '2026-12-30 08:59:29.99102+00', 'fixture', '2026-12-30 09:00:00.024829+00', 84599099, NULL, '2026-12-30 08:59:29.99102+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, true);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (41, '01a2c62d-09e4-7075-a927-64948506c297', 'audited', -9210661910680325884, 4, 0, false, 24, 0, 0, '2026-12-30 08:59:30.15318+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:30.15318+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (42, '01a2c62d-0a04-74ac-bc3a-7dc1faeb445c', 'customer-webhooks-unsent', NULL, NULL, 0, false, 72, 0, 0, '2026-12-30 08:59:30.181013+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:30.181013+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (43, '01a2c62d-0a1b-73b8-ab7e-c780f4e72293', 'customer-webhooks-fan-out', NULL, NULL, 0, false, 42, 0, 0, '2026-12-30 08:59:30.204903+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:30.204903+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (44, '01a2c62d-0a1f-73e1-9913-9ae0c04b9c5a', 'prices', NULL, NULL, 0, false, 60, 0, 0, '2026-12-30 08:59:30.212524+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:30.212524+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (45, '01a2c62d-0a6b-731c-ae69-4cf52582f2bc', 'provider', NULL, NULL, 0, false, 16643, 0, 0, '2026-12-30 08:59:30.28704+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:30.28704+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (50, '01a2c62d-1dac-70e3-bebe-8742c5838de2', 'notices', NULL, NULL, 0, false, 155, 0, 0, '2026-12-30 08:59:35.213924+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:35.213924+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (49, '01a2c62d-1c96-735e-b9f4-cfc7720e172a', 'customer-webhooks', NULL, NULL, 1, false, 205, 1, 10, '2026-12-30 08:59:35.124461+00', NULL, NULL, 125837800, 'endpoint 15ea9b77-811f-4ea0-a767-4be62afeb89e: retries exhausted after 1: the server responded 400.', '2026-12-30 08:59:34.937099+00', NULL, '[{"at": "2026-12-30T08:59:34.995049+00:00", "error": "endpoint 15ea9b77-811f-4ea0-a767-4be62afeb89e: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2026-12-30T08:59:35.124462+00:00", "redrivenBy": "WebhooksModule"}, {"at": "2026-12-30T08:59:35.232991+00:00", "error": "endpoint 15ea9b77-811f-4ea0-a767-4be62afeb89e: retries exhausted after 1: the server responded 400.", "attempt": 1}]', false, false, 0, false, NULL, '2026-12-30 08:59:35.12447+00', '15ea9b77-811f-4ea0-a767-4be62afeb89e', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (53, '01a2c62d-1f9b-74e1-84f8-8d1a96585e58', 'notices', NULL, NULL, 0, false, 151, 0, 0, '2026-12-30 08:59:35.709313+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:35.709313+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (54, '01a2c62d-20ad-747b-9eac-5ef4dcecdbac', 'notices', NULL, NULL, 0, false, 109, 0, 0, '2026-12-30 08:59:35.982513+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:35.982513+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (60, '01a2c62d-21ff-7175-8190-4839a2a131f4', 'customer-webhooks', NULL, NULL, 1, false, 203, 1, 0, '2026-12-30 08:59:36.320477+00', NULL, NULL, 211219365, 'endpoint 8194fff8-3cce-4aca-9666-c24b15937ba1: the endpoint is disabled.', '2026-12-30 08:59:36.320477+00', NULL, '[{"at": "2026-12-30T08:59:36.339475+00:00", "error": "endpoint 8194fff8-3cce-4aca-9666-c24b15937ba1: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, '8194fff8-3cce-4aca-9666-c24b15937ba1', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (62, '01a2c62d-227c-707b-8647-67349cdb0836', 'customer-webhooks', NULL, NULL, 1, false, 211, 1, 0, '2026-12-30 08:59:36.445779+00', NULL, NULL, 222940328, 'endpoint 8194fff8-3cce-4aca-9666-c24b15937ba1: the endpoint is disabled.', '2026-12-30 08:59:36.445779+00', NULL, '[{"at": "2026-12-30T08:59:36.478994+00:00", "error": "endpoint 8194fff8-3cce-4aca-9666-c24b15937ba1: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, '8194fff8-3cce-4aca-9666-c24b15937ba1', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (58, '01a2c62d-216f-741f-9db9-e151bc0d26bc', 'customer-webhooks', NULL, NULL, 0, false, 213, 0, 14, '2026-12-30 08:59:37.550852+00', NULL, NULL, 200259923, 'endpoint 2d522d1e-bd3c-486c-bba9-f46f12379a68: retries exhausted after 1: the server responded 400.', '2026-12-30 08:59:36.17657+00', NULL, '[{"at": "2026-12-30T08:59:36.198144+00:00", "error": "endpoint 2d522d1e-bd3c-486c-bba9-f46f12379a68: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2026-12-30T08:59:37.550853+00:00", "redrivenBy": "WebhooksModule"}]', false, false, 0, false, NULL, '2026-12-30 08:59:37.550862+00', '2d522d1e-bd3c-486c-bba9-f46f12379a68', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (64, '01a2c62d-22ae-723f-ba47-9211dcd8f176', 'mails', NULL, NULL, 0, false, 17, 0, 0, '2026-12-30 08:59:36.495738+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:36.495738+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (65, '01a2c62d-22b4-71db-911c-4c2d82a3df3a', 'reports', NULL, NULL, 0, false, 20, 1, 0, '2026-12-30 09:59:36.789549+00', NULL, NULL, 224450469, 'responded 502', '2026-12-30 08:59:36.501174+00', NULL, '[{"at": "2026-12-30T08:59:36.78955+00:00", "error": "responded 502", "attempt": 1, "retryAfterMs": 3600000}]', false, false, 0, false, '2026-12-30 08:59:36.789231+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (69, '01a2c62d-23ee-72d6-b54e-c3869323eef9', 'mails', NULL, NULL, 0, false, 21, 0, 0, '2026-12-30 08:59:36.814723+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:36.814723+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (68, '01a2c62d-23d1-7082-be94-d9e7d5b2fd66', 'customer-webhooks', NULL, NULL, 0, false, 201, 0, 0, '2026-12-30 09:50:13.520813+00', NULL, NULL, 235054780, 'endpoint cb682a52-805a-46ff-a557-7346830cdf03: the endpoint could not be loaded: none of the "keys" of WebhooksModule opens its secret. Add the key that sealed it, or rotate the secret.', '2026-12-30 08:59:36.786227+00', NULL, NULL, false, false, 0, false, '2026-12-30 08:59:36.825736+00', NULL, 'cb682a52-805a-46ff-a557-7346830cdf03', 'endpoint:cb682a52-805a-46ff-a557-7346830cdf03', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (70, '01a2c62d-20f5-763f-b88d-05593cc6d4e9', 'customer-webhooks', NULL, NULL, 0, false, 206, 0, 13, '2026-12-30 08:59:37.275425+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:37.275425+00', NULL, '[{"at": "2026-12-30T08:59:37.27541+00:00", "redrivenBy": "WebhooksModule"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (71, '01a2c62d-2763-7028-945a-b456b2c0ee61', 'customer-webhooks-unsent', NULL, NULL, 0, false, 134, 0, 0, '2026-12-30 08:59:37.700359+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:37.700359+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (72, '01a2c62d-276e-77df-bcb3-1f99b91d1e47', 'customer-webhooks-fan-out', NULL, NULL, 0, false, 38, 0, 0, '2026-12-30 08:59:37.71102+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:37.71102+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (73, '01a2c62d-2775-70c2-af35-149df5d784ba', 'refunds', NULL, NULL, 0, false, 60, 0, 0, '2026-12-30 08:59:37.71929+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:37.71929+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (91, '01a2c62d-34da-70ff-82e3-5cf24dc55c15', 'index', NULL, NULL, 1, false, 74, 1, 15, '2026-12-30 08:59:41.530103+00', NULL, NULL, 254226490, 'responded 422', '2026-12-30 08:59:41.530103+00', NULL, '[{"at": "2026-12-30T08:59:41.732653+00:00", "error": "responded 422", "attempt": 1}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (102, '01a2c62d-34e7-73fa-8f6d-5e21ff9f8e06', 'index', NULL, NULL, 0, false, 78, 0, 19, '2026-12-30 08:59:41.792615+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:41.792616+00', NULL, '[{"at": "2026-12-30T08:59:41.792598+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (103, '01a2c62d-3502-750b-9784-1a0333cf584f', 'counter', NULL, NULL, 0, false, 72, 0, 20, '2026-12-30 08:59:41.831824+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:41.831824+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (105, '01a2c62d-3507-77e8-989b-6d0e07624f3f', 'history', -4414593770471859024, 16, 0, false, 80, 0, 21, '2026-12-30 08:59:41.925306+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:41.925306+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (107, '01a2c62d-353d-7428-bfa0-a7b04c165e86', 'history', 8725256272600926676, 20, 0, false, 70, 0, 22, '2026-12-30 08:59:41.969261+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:41.969261+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (110, '01a2c62d-38c2-7113-98cd-96e2c1cad1b4', 'unserved', NULL, NULL, 0, false, 66, 0, 0, '2026-12-30 08:59:42.148086+00', NULL, NULL, 0, NULL, '2026-12-30 08:59:42.148086+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery_archive VALUES (3, '01a2c62c-de6f-70bd-92f0-a41be3022bc3', 'memory', 1, '2026-12-30 08:59:19.176656+00', 'delivered', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (7, '01a2c62c-df2a-742c-934f-d3923fb689f4', 'memory', 1, '2026-12-30 08:59:19.315838+00', 'discarded', '[{"at": "2026-12-30T08:59:19.254021+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (29, '01a2c62d-06b2-74ef-b380-594182326a37', 'audited', 2, '2026-12-30 08:59:29.921304+00', 'delivered', '[{"at": "2026-12-30T08:59:29.699473+00:00", "error": "responded 502", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (47, '01a2c62d-1935-71bc-bb2c-e89e06c655f5', 'customer-webhooks', 1, '2026-12-30 08:59:34.793908+00', 'delivered', '[{"at": "2026-12-30T08:59:34.220117+00:00", "error": "endpoint 3ffa2231-278f-4c15-ac62-f15ed649e5ff: retries exhausted after 1: the server responded 401.", "attempt": 1}, {"at": "2026-12-30T08:59:34.633506+00:00", "redrivenBy": "WebhooksModule"}]');
INSERT INTO public.outbox_delivery_archive VALUES (52, '01a2c62d-1e6f-77aa-b75d-bf21172bf1f8', 'customer-webhooks', 1, '2026-12-30 08:59:35.990691+00', 'delivered', '[{"at": "2026-12-30T08:59:35.484257+00:00", "error": "endpoint b4506f55-cbb2-41fb-9808-d971ff7470ec: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2026-12-30T08:59:35.651589+00:00", "redrivenBy": "WebhooksModule"}, {"at": "2026-12-30T08:59:35.714138+00:00", "error": "endpoint b4506f55-cbb2-41fb-9808-d971ff7470ec: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2026-12-30T08:59:35.939466+00:00", "redrivenBy": "WebhooksModule"}]');
INSERT INTO public.outbox_delivery_archive VALUES (94, '01a2c62d-34ca-73d0-9be7-afbfedd95933', 'index', -1, '2026-12-30 08:59:41.13824+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (95, '01a2c62d-34da-70ff-82e3-5cf24dc55c15', 'index', -1, '2026-12-30 08:59:41.149198+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (96, '01a2c62d-34e1-7686-b9b3-95de2d8538d0', 'index', -1, '2026-12-30 08:59:41.155543+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (97, '01a2c62d-34e7-73fa-8f6d-5e21ff9f8e06', 'index', -1, '2026-12-30 08:59:41.161877+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (99, '01a2c62d-34ee-759e-9e9b-e6eeaddb59de', 'counter', -1, '2026-12-30 08:59:41.167883+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (101, '01a2c62d-34f4-75c4-a0e3-d640cc26edcf', 'history', -1, '2026-12-30 08:59:41.178042+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (92, '01a2c62d-34e1-7686-b9b3-95de2d8538d0', 'index', 1, '2026-12-30 08:59:41.768722+00', 'discarded', '[{"at": "2026-12-30T08:59:41.732752+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (104, '01a2c62d-3502-750b-9784-1a0333cf584f', 'counter', -1, '2026-12-30 08:59:41.187687+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (106, '01a2c62d-3507-77e8-989b-6d0e07624f3f', 'history', -1, '2026-12-30 08:59:41.193786+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (108, '01a2c62d-353d-7428-bfa0-a7b04c165e86', 'history', -1, '2026-12-30 08:59:41.247562+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (89, '01a2c62d-3547-72db-a9a0-70efb33e579b', 'loyalty', 1, '2026-12-30 08:59:42.008936+00', 'discarded', '[{"at": "2026-12-30T08:59:41.420096+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (109, '01a2c62d-381a-7635-91fb-6c118c803091', 'loyalty', 0, '2026-12-30 08:59:42.008975+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (1, '2026-12-30 08:59:19.315445+00', 'operator', 'discard', 'fixture', '{"aggregateId": "discarded"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (2, '2026-12-30 08:59:19.323999+00', 'operator', 'pause', 'fixture', '{"destination": "other"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (3, '2026-12-30 08:59:19.864222+00', 'operator', 'redrive', 'fixture', '{"aggregateId": "redriven"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (4, '2026-12-30 08:59:24.6603+00', 'operator', 'release', 'fixture', '{"aggregateId": "released"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (5, '2026-12-30 08:59:25.951767+00', 'operator', 'replay', 'fixture', '{"aggregateId": "replayed"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (6, '2026-12-30 08:59:30.132447+00', 'operator', 'erase', 'fixture', '{"events": 1, "inFlight": 1, "scheduled": 0, "undelivered": 1, "aggregateType": "order"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (7, '2026-12-30 08:59:33.553589+00', 'operator', 'pause', 'fixture', '{"destination": "notices"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (8, '2026-12-30 08:59:33.55805+00', 'operator', 'pause', 'fixture', '{"destination": "mails"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (9, '2026-12-30 08:59:34.633695+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["47"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (10, '2026-12-30 08:59:35.12455+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["49"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (11, '2026-12-30 08:59:35.651682+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["52"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (12, '2026-12-30 08:59:35.939563+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["52"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (13, '2026-12-30 08:59:37.250056+00', 'WebhooksModule', 'replay', 'the customer requested a retry', '{"eventIds": ["01a2c62d-20f5-763f-b88d-05593cc6d4e9"], "destination": "customer-webhooks"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (14, '2026-12-30 08:59:37.55095+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["58"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (15, '2026-12-30 08:59:41.505734+00', 'operator', 'backfill', 'fixture', '{"types": ["article.published"], "destination": "index", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 4);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (16, '2026-12-30 08:59:41.593012+00', 'operator', 'backfill', 'fixture', '{"types": ["article.liked"], "destination": "counter", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (17, '2026-12-30 08:59:41.638519+00', 'operator', 'backfill', 'fixture', '{"types": ["article.edited"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (18, '2026-12-30 08:59:41.768665+00', 'operator', 'discard', 'fixture', '{"aggregateId": "backfill-discarded"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (19, '2026-12-30 08:59:41.780633+00', 'operator', 'replay', 'fixture', '{"aggregateId": "backfill-replayed", "destination": "index"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (20, '2026-12-30 08:59:41.81736+00', 'operator', 'backfill', 'fixture', '{"types": ["article.liked"], "destination": "counter", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (21, '2026-12-30 08:59:41.885166+00', 'operator', 'backfill', 'fixture', '{"types": ["article.edited"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (22, '2026-12-30 08:59:41.945883+00', 'operator', 'backfill', 'fixture', '{"types": ["article.moved"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z", "allowOutOfOrder": true}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (24, '2026-12-30 08:59:42.002199+00', 'operator', 'application-cancel', 'fixture', '{"type": "article.rewarded", "dueAt": "2076-12-17T08:59:41.985674+00:00", "eventId": "0311e6c7-d01f-7be4-95eb-9beb226e71c1", "aggregateId": "retired-scheduled", "destinations": ["loyalty"], "emittedEpoch": 1798621181.985873, "aggregateType": "article"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (23, '2026-12-30 08:59:41.999962+00', 'operator', 'retire', 'fixture', '{"destination": "loyalty"}', 4);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (25, '2026-12-30 08:59:42.158273+00', 'operator', 'pause', 'fixture', '{"destination": "unserved"}', 1);
INSERT INTO public.outbox_delivery_relay VALUES (1, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.outbox_destination VALUES ('memory', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 2, '2026-12-30 08:59:18.744018+00', '2026-12-30 08:59:19.243085+00', '2026-12-30 08:59:19.243085+00', 1, NULL, false, NULL, NULL, '2026-12-30 08:59:24.119881+00', false);
INSERT INTO public.outbox_destination VALUES ('other', 1, '2026-12-30 08:59:20.113429+00', 'connection refused', '2026-12-30 08:59:19.323922+00', 'operator', 'fixture', 0, NULL, '2026-12-30 08:59:19.251845+00', '2026-12-30 08:59:19.251845+00', 1, NULL, true, NULL, NULL, '2026-12-30 08:59:24.119881+00', false);
INSERT INTO public.outbox_destination VALUES ('welcome', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:41.075212+00', false);
INSERT INTO public.outbox_destination VALUES ('notices', 0, '1970-01-01 00:00:00+00', NULL, '2026-12-30 08:59:33.553464+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:41.075212+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 3, '2026-12-30 08:59:36.993349+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:41.075212+00', true);
INSERT INTO public.outbox_destination VALUES ('refunds', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:41.075212+00', false);
INSERT INTO public.outbox_destination VALUES ('mails', 0, '1970-01-01 00:00:00+00', NULL, '2026-12-30 08:59:33.557981+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:41.075212+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks-fan-out', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 8, '2026-12-30 08:59:37.457595+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:41.075212+00', false);
INSERT INTO public.outbox_destination VALUES ('limited', 0, '2026-12-30 09:59:24.695252+00', NULL, NULL, NULL, NULL, 1, '2026-12-30 08:59:25.708858+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:29.232298+00', false);
INSERT INTO public.outbox_destination VALUES ('chained', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 2, '2026-12-30 08:59:25.652581+00', '2026-12-30 08:59:24.609365+00', '2026-12-30 08:59:24.609365+00', 1, NULL, false, NULL, NULL, '2026-12-30 08:59:29.232298+00', false);
INSERT INTO public.outbox_destination VALUES ('down', 1, '2026-12-30 09:35:26.468694+00', 'connection refused', NULL, NULL, NULL, 0, NULL, '2026-12-30 08:59:24.707931+00', '2026-12-30 08:59:24.707931+00', 1, NULL, true, NULL, NULL, '2026-12-30 08:59:29.232298+00', false);
INSERT INTO public.outbox_destination VALUES ('crashing', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:29.232298+00', false);
INSERT INTO public.outbox_destination VALUES ('later', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:29.232298+00', false);
INSERT INTO public.outbox_destination VALUES ('reports', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, '2026-12-30 08:59:36.778432+00', '2026-12-30 08:59:36.778432+00', 1, NULL, false, NULL, NULL, '2026-12-30 08:59:41.075212+00', false);
INSERT INTO public.outbox_destination VALUES ('audited', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, '2026-12-30 08:59:29.675923+00', 0, NULL, false, NULL, NULL, '2026-12-30 08:59:33.441492+00', false);
INSERT INTO public.outbox_destination VALUES ('provider', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:33.441492+00', false);
INSERT INTO public.outbox_destination VALUES ('prices', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:33.441492+00', false);
INSERT INTO public.outbox_destination VALUES ('open', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 1, '2026-12-30 08:59:37.796666+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:41.075212+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks-unsent', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:41.075212+00', false);
INSERT INTO public.outbox_destination VALUES ('history', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:42.097788+00', false);
INSERT INTO public.outbox_destination VALUES ('loyalty', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:42.097788+00', false);
INSERT INTO public.outbox_destination VALUES ('site', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:42.097788+00', false);
INSERT INTO public.outbox_destination VALUES ('counter', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:42.097788+00', false);
INSERT INTO public.outbox_destination VALUES ('index', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2026-12-30 08:59:42.097788+00', false);
INSERT INTO public.outbox_destination VALUES ('unserved', 0, '1970-01-01 00:00:00+00', NULL, '2026-12-30 08:59:42.158181+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, NULL, false);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:b374113c-0074-4f6e-93eb-2c9b8a1460b6', 'endpoint', 'b374113c-0074-4f6e-93eb-2c9b8a1460b6', 0, '1970-01-01 00:00:00+00', 'the server responded 500.', '2026-12-30 08:59:29.824283+00', '2026-12-30 08:59:29.824283+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:4820eee9-6f90-4363-b5d7-5b19ec364283', 'endpoint', '4820eee9-6f90-4363-b5d7-5b19ec364283', 0, '1970-01-01 00:00:00+00', 'the server responded 410.', '2026-12-30 08:59:29.837351+00', '2026-12-30 08:59:29.837351+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:3ffa2231-278f-4c15-ac62-f15ed649e5ff', 'endpoint', '3ffa2231-278f-4c15-ac62-f15ed649e5ff', 0, '1970-01-01 00:00:00+00', NULL, NULL, '2026-12-30 08:59:34.214344+00', 0, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:15ea9b77-811f-4ea0-a767-4be62afeb89e', 'endpoint', '15ea9b77-811f-4ea0-a767-4be62afeb89e', 0, '1970-01-01 00:00:00+00', 'the server responded 400.', '2026-12-30 08:59:35.220352+00', '2026-12-30 08:59:35.220352+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:b4506f55-cbb2-41fb-9808-d971ff7470ec', 'endpoint', 'b4506f55-cbb2-41fb-9808-d971ff7470ec', 0, '1970-01-01 00:00:00+00', NULL, NULL, '2026-12-30 08:59:35.712628+00', 0, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:2d522d1e-bd3c-486c-bba9-f46f12379a68', 'endpoint', '2d522d1e-bd3c-486c-bba9-f46f12379a68', 0, '1970-01-01 00:00:00+00', 'the server responded 400.', '2026-12-30 08:59:36.196341+00', '2026-12-30 08:59:36.196341+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:cb682a52-805a-46ff-a557-7346830cdf03', 'endpoint', 'cb682a52-805a-46ff-a557-7346830cdf03', 1, '2026-12-30 09:50:13.51937+00', 'the endpoint could not be loaded: none of the "keys" of WebhooksModule opens its secret. Add the key that sealed it, or rotate the secret.', '2026-12-30 08:59:36.821628+00', '2026-12-30 08:59:36.821628+00', 1, -1, true, NULL, NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-da00-76a5-b3cb-2c9efba73b23', 'order', 'done-delete', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-delete"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-30 08:59:17.908121+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-dcb8-706e-995a-a0bc8b1974c7', 'order', 'done-keep', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-keep"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-30 08:59:18.589465+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-de6f-70bd-92f0-a41be3022bc3', 'order', 'done-archive', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-archive"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-30 08:59:19.026777+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-df2a-742c-934f-c4ac5366d6c5', 'order', 'retrying', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "retrying"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-30 08:59:19.220309+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-df2a-742c-934f-ca844b063561', 'order', 'deferred', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "deferred"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-30 08:59:19.220339+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-df2a-742c-934f-cc2326977503', 'order', 'dead', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "dead"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-30 08:59:19.220349+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-df2a-742c-934f-d3923fb689f4', 'order', 'discarded', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "discarded"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-30 08:59:19.220353+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-df2a-742c-934f-d546e6f8c06b', 'order', 'redriven', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "redriven"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-30 08:59:19.220356+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-df30-777a-b4f8-9c421060bc86', 'order', 'dead', 'order.step', '{"note": "Größe 😀", "step": 2, "orderId": "dead"}', '{"tenant": "a"}', 1, 2, '{memory}', '2026-12-30 08:59:19.22036+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-df36-727a-b029-9513edc04e70', 'order', 'unreachable', 'order.noted', '{"note": "Größe 😀", "step": 1, "orderId": "unreachable"}', '{"tenant": "a"}', 1, NULL, '{other}', '2026-12-30 08:59:19.224023+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-e198-7328-bede-f0ead22a06c8', 'order', 'leased', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "leased"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-30 08:59:19.836962+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-e1c4-7478-9d93-0ea602381f8d', 'order', 'pending', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "pending"}', '{"tenant": "a"}', 1, 1, '{memory}', '2026-12-30 08:59:19.878201+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-e1c4-7478-9d93-12951368a913', 'order', 'pending', 'order.step', '{"note": "Größe 😀", "step": 2, "orderId": "pending"}', '{"tenant": "a"}', 1, 2, '{memory}', '2026-12-30 08:59:19.878235+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-e1c4-7478-9d93-163e1296967c', 'order', 'paused', 'order.noted', '{"note": "Größe 😀", "step": 1, "orderId": "paused"}', '{"tenant": "a"}', 1, NULL, '{other}', '2026-12-30 08:59:19.878241+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-f2ea-737b-94d5-1a4c451cd132', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 1, '{chained}', '2026-12-30 08:59:24.283531+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-f2f0-75ad-8804-3f85e0f12c2b', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 2, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 2, '{chained}', '2026-12-30 08:59:24.283785+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-f2f0-75ad-8804-4235e21d8689', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 3, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 3, '{chained}', '2026-12-30 08:59:24.283791+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-f30a-74cb-90d1-123c3372b963', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 1, '{chained}', '2026-12-30 08:59:24.300263+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-f30a-74cb-90d1-153ca3740a7f', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 2, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 2, '{chained}', '2026-12-30 08:59:24.30239+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-f30a-74cb-90d1-197aa9787f83', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 3, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 3, '{chained}', '2026-12-30 08:59:24.302396+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-f311-7199-bfb4-f778c239c4d6', 'order', 'released', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "released"}', '{"tenant": "a"}', 1, 1, '{chained}', '2026-12-30 08:59:24.307832+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-f312-700b-860e-364cccfcfe85', 'order', 'replayed', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "replayed"}', '{"tenant": "a"}', 1, 1, '{chained}', '2026-12-30 08:59:24.307864+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-f31d-75f8-b042-ec4f152b39d3', 'order', 'deduplicated', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "deduplicated"}', '{"tenant": "a"}', 1, 1, '{chained}', '2026-12-30 08:59:24.33049+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-f47a-7667-b2b8-4c5511531a67', 'order', 'limited', 'order.limited', '{"note": "Größe 😀", "step": 1, "orderId": "limited"}', '{"tenant": "a"}', 1, NULL, '{limited}', '2026-12-30 08:59:24.670412+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-f47a-7667-b2b8-50ea968859fe', 'order', 'limited', 'order.limited', '{"note": "Größe 😀", "step": 2, "orderId": "limited"}', '{"tenant": "a"}', 1, NULL, '{limited}', '2026-12-30 08:59:24.670718+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-f47a-7667-b2b8-57d706243e3a', 'order', 'down', 'order.down', '{"note": "Größe 😀", "step": 1, "orderId": "down"}', '{"tenant": "a"}', 1, NULL, '{down}', '2026-12-30 08:59:24.670725+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62c-f4b9-705d-b459-a2e9b813fb3b', 'order', 'suspect', 'order.crashing', '{"note": "Größe 😀", "step": 1, "orderId": "suspect"}', '{"tenant": "a"}', 1, NULL, '{crashing}', '2026-12-30 08:59:24.730632+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-06b2-74ef-b380-594182326a37', 'order', 'recovered', 'order.audited', '{"id": "recovered"}', '{}', 1, 1, '{audited}', '2026-12-30 08:59:29.341891+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-06e0-7059-a783-7682f615bbf0', 'invoice', 'invoice-rotated', 'invoice.paid', '{"id": "invoice-rotated", "tenant": "rotated"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-30 08:59:29.378769+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-06f5-730a-9a61-3170ec9ea26b', 'invoice', 'invoice-disabled', 'invoice.paid', '{"id": "invoice-disabled", "tenant": "disabled"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-30 08:59:29.401842+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-0707-731f-bbdf-395431b69586', 'invoice', 'invoice-enabled', 'invoice.paid', '{"id": "invoice-enabled", "tenant": "enabled"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-30 08:59:29.418068+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-0711-70e5-82b9-d1aa92a8bf22', 'invoice', 'invoice-failing', 'invoice.paid', '{"id": "invoice-failing", "tenant": "failing"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-30 08:59:29.433171+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-0728-76ea-975f-769c56da0c0c', 'invoice', 'invoice-gone', 'invoice.paid', '{"id": "invoice-gone", "tenant": "gone"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-30 08:59:29.449813+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-1f9b-74e1-84f8-8d1a96585e58', 'webhook-endpoint', 'b4506f55-cbb2-41fb-9808-d971ff7470ec', 'webhook.endpoint-failing', '{"url": "http://127.0.0.1:42487/mended", "tenant": "mended", "endpointId": "b4506f55-cbb2-41fb-9808-d971ff7470ec", "failingSince": "2026-12-30T06:59:35.496Z"}', '{"causation-id": "01a2c62d-1e2c-729c-95e8-9889901d3b40", "correlation-id": "b4506f55-cbb2-41fb-9808-d971ff7470ec", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2026-12-30 08:59:35.709397+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-0805-743c-9a91-76d81df8c530', 'invoice', 'invoice-rotated', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-30T08:59:29.378Z\",\"data\":{\"id\":\"invoice-rotated\",\"note\":\"Größe 😀\"}}", "endpointId": "2d9c7926-cbc8-41f7-96a2-ac9995d81cb9", "aggregateId": "invoice-rotated"}', '{"causation-id": "01a2c62d-06e0-7059-a783-7682f615bbf0", "correlation-id": "2d9c7926-cbc8-41f7-96a2-ac9995d81cb9", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"53082f941a590fd0561ae8ea0aa2e701\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-30 08:59:29.673617+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-080c-775b-a753-a84e800b15b7', 'invoice', 'invoice-disabled', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-30T08:59:29.401Z\",\"data\":{\"id\":\"invoice-disabled\",\"note\":\"Größe 😀\"}}", "endpointId": "f3ebfa22-8615-4082-ac9b-c1d81d91679a", "aggregateId": "invoice-disabled"}', '{"causation-id": "01a2c62d-06f5-730a-9a61-3170ec9ea26b", "correlation-id": "f3ebfa22-8615-4082-ac9b-c1d81d91679a", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"ccdeeaa1e4ecb617df9879a13f27073d\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-30 08:59:29.678963+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-081e-751c-8b25-ab48ba6e379b', 'invoice', 'invoice-gone', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-30T08:59:29.449Z\",\"data\":{\"id\":\"invoice-gone\",\"note\":\"Größe 😀\"}}", "endpointId": "4820eee9-6f90-4363-b5d7-5b19ec364283", "aggregateId": "invoice-gone"}', '{"causation-id": "01a2c62d-0728-76ea-975f-769c56da0c0c", "correlation-id": "4820eee9-6f90-4363-b5d7-5b19ec364283", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"60d1db665f68ddb93eb96ddda0fea0eb\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-30 08:59:29.695801+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-0834-72b0-bf57-11df043e9c8f', 'invoice', 'invoice-enabled', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-30T08:59:29.418Z\",\"data\":{\"id\":\"invoice-enabled\",\"note\":\"Größe 😀\"}}", "endpointId": "f69c5b28-e205-46d8-9bab-4b694b7247df", "aggregateId": "invoice-enabled"}', '{"causation-id": "01a2c62d-0707-731f-bbdf-395431b69586", "correlation-id": "f69c5b28-e205-46d8-9bab-4b694b7247df", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"8cfd069dd329538820eece973954478b\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-30 08:59:29.719728+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-083c-760f-ba20-f0216949f0bd', 'invoice', 'invoice-failing', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-30T08:59:29.433Z\",\"data\":{\"id\":\"invoice-failing\",\"note\":\"Größe 😀\"}}", "endpointId": "b374113c-0074-4f6e-93eb-2c9b8a1460b6", "aggregateId": "invoice-failing"}', '{"causation-id": "01a2c62d-0711-70e5-82b9-d1aa92a8bf22", "correlation-id": "b374113c-0074-4f6e-93eb-2c9b8a1460b6", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"36a380590931c17fcdf484669aa91d94\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-30 08:59:29.726745+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-08a2-754a-90a7-7ccc71690293', 'webhook-endpoint', '4820eee9-6f90-4363-b5d7-5b19ec364283', 'webhook.endpoint-disabled', '{"url": "http://127.0.0.1:42623/gone", "reason": "gone", "tenant": "gone", "endpointId": "4820eee9-6f90-4363-b5d7-5b19ec364283"}', '{"causation-id": "01a2c62d-0728-76ea-975f-769c56da0c0c", "correlation-id": "4820eee9-6f90-4363-b5d7-5b19ec364283", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{}', '2026-12-30 08:59:29.828414+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-09e4-7075-a927-64948506c297', 'order', 'erased', 'order.audited', '{"id": "erased", "step": 2}', '{}', 1, 2, '{audited}', '2026-12-30 08:59:30.153248+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-0a04-74ac-bc3a-7dc1faeb445c', 'webhook-endpoint', 'f69c5b28-e205-46d8-9bab-4b694b7247df', 'webhook.endpoint-changed', '{"change": "enabled", "endpointId": "f69c5b28-e205-46d8-9bab-4b694b7247df"}', '{}', 1, NULL, '{customer-webhooks-unsent}', '2026-12-30 08:59:30.181085+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-0a1b-73b8-ab7e-c780f4e72293', 'invoice', 'invoice-queued', 'invoice.paid', '{"id": "invoice-queued", "tenant": "rotated"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-30 08:59:30.204979+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-0a1f-73e1-9913-9ae0c04b9c5a', 'item', 'priced', 'item.priced', '{"at": "1970-01-01T00:00:00.000Z", "id": "priced", "cents": 12.5}', '{}', 1, NULL, '{prices}', '2026-12-30 08:59:30.212608+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-0a6b-731c-ae69-4cf52582f2bc', 'inbox.provider', 'large-request', 'inbox.provider.paid', '{"id": "large-request", "type": "paid", "source": "HTTP", "headers": {}, "payload": {"id": "large-request", "data": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"}, "version": 1, "stablePath": ["data"], "stableContent": {"contentDigest": "ea9708af3469073b9e8d5b2e27b863d73eae50b47fe0a3585cc5e1231cf158da"}}', '{}', 1, NULL, '{provider}', '2026-12-30 08:59:30.287283+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-174e-77cd-af5f-961bafa905b7', 'invoice', 'invoice-logged', 'invoice.paid', '{"id": "invoice-logged", "tenant": "logged"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-30 08:59:33.594774+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-1935-71bc-bb2c-e89e06c655f5', 'invoice', 'invoice-logged', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-30T08:59:33.594Z\",\"data\":{\"id\":\"invoice-logged\"}}", "endpointId": "3ffa2231-278f-4c15-ac62-f15ed649e5ff", "aggregateId": "invoice-logged"}', '{"causation-id": "01a2c62d-174e-77cd-af5f-961bafa905b7", "correlation-id": "3ffa2231-278f-4c15-ac62-f15ed649e5ff", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"621670631ca6274fb0c874a46497da05\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-30 08:59:34.074456+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-1c34-7180-a8dd-d5e576f602ad', 'invoice', 'invoice-reported', 'invoice.paid', '{"id": "invoice-reported", "tenant": "reported"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-30 08:59:34.838465+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-1c96-735e-b9f4-cfc7720e172a', 'invoice', 'invoice-reported', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-30T08:59:34.838Z\",\"data\":{\"id\":\"invoice-reported\"}}", "endpointId": "15ea9b77-811f-4ea0-a767-4be62afeb89e", "aggregateId": "invoice-reported"}', '{"causation-id": "01a2c62d-1c34-7180-a8dd-d5e576f602ad", "correlation-id": "15ea9b77-811f-4ea0-a767-4be62afeb89e", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"201de8d8d7b0f5601825adbd14b2d94e\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-30 08:59:34.937335+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-1dac-70e3-bebe-8742c5838de2', 'webhook-endpoint', '15ea9b77-811f-4ea0-a767-4be62afeb89e', 'webhook.endpoint-failing', '{"url": "http://127.0.0.1:42487/reported", "tenant": "reported", "endpointId": "15ea9b77-811f-4ea0-a767-4be62afeb89e", "failingSince": "2026-12-30T06:59:35.031Z"}', '{"causation-id": "01a2c62d-1c34-7180-a8dd-d5e576f602ad", "correlation-id": "15ea9b77-811f-4ea0-a767-4be62afeb89e", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2026-12-30 08:59:35.213995+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-1e2c-729c-95e8-9889901d3b40', 'invoice', 'invoice-mended', 'invoice.paid', '{"id": "invoice-mended", "tenant": "mended"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-30 08:59:35.347792+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-1e6f-77aa-b75d-bf21172bf1f8', 'invoice', 'invoice-mended', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-30T08:59:35.347Z\",\"data\":{\"id\":\"invoice-mended\"}}", "endpointId": "b4506f55-cbb2-41fb-9808-d971ff7470ec", "aggregateId": "invoice-mended"}', '{"causation-id": "01a2c62d-1e2c-729c-95e8-9889901d3b40", "correlation-id": "b4506f55-cbb2-41fb-9808-d971ff7470ec", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"027088b91571515b889624764f165e89\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-30 08:59:35.409144+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-20ad-747b-9eac-5ef4dcecdbac', 'webhook-endpoint', 'b4506f55-cbb2-41fb-9808-d971ff7470ec', 'webhook.endpoint-recovered', '{"url": "http://127.0.0.1:42487/mended", "tenant": "mended", "endpointId": "b4506f55-cbb2-41fb-9808-d971ff7470ec"}', '{"causation-id": "01a2c62d-1e2c-729c-95e8-9889901d3b40", "correlation-id": "b4506f55-cbb2-41fb-9808-d971ff7470ec", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2026-12-30 08:59:35.982639+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-20de-769c-a812-5b2536cd99b5', 'invoice', 'invoice-resent', 'invoice.paid', '{"id": "invoice-resent", "tenant": "resent"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-30 08:59:36.031424+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-20f5-763f-b88d-05593cc6d4e9', 'invoice', 'invoice-resent', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-30T08:59:36.031Z\",\"data\":{\"id\":\"invoice-resent\"}}", "endpointId": "44f09d26-7094-4cf7-b207-045593591401", "aggregateId": "invoice-resent"}', '{"causation-id": "01a2c62d-20de-769c-a812-5b2536cd99b5", "correlation-id": "44f09d26-7094-4cf7-b207-045593591401", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"097e48942510ec11d7c97c136c248f0f\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-30 08:59:36.054536+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-2137-712b-8e0e-160add2a3201', 'invoice', 'invoice-unsubscribed', 'invoice.paid', '{"id": "invoice-unsubscribed", "tenant": "unsubscribed"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-30 08:59:36.125198+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-216f-741f-9db9-e151bc0d26bc', 'invoice', 'invoice-unsubscribed', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-30T08:59:36.125Z\",\"data\":{\"id\":\"invoice-unsubscribed\"}}", "endpointId": "2d522d1e-bd3c-486c-bba9-f46f12379a68", "aggregateId": "invoice-unsubscribed"}', '{"causation-id": "01a2c62d-2137-712b-8e0e-160add2a3201", "correlation-id": "2d522d1e-bd3c-486c-bba9-f46f12379a68", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"9ad4625f029f88199bc94b9ff0ad4dbd\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-30 08:59:36.176643+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-21b8-76c7-b0e0-f4ff55c69416', 'invoice', 'invoice-skipped', 'invoice.paid', '{"id": "invoice-skipped", "tenant": "skipping"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-30 08:59:36.24922+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-21ff-7175-8190-4839a2a131f4', 'invoice', 'invoice-skipped', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-30T08:59:36.249Z\",\"data\":{\"id\":\"invoice-skipped\"}}", "endpointId": "8194fff8-3cce-4aca-9666-c24b15937ba1", "aggregateId": "invoice-skipped"}', '{"causation-id": "01a2c62d-21b8-76c7-b0e0-f4ff55c69416", "correlation-id": "8194fff8-3cce-4aca-9666-c24b15937ba1", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"30a38ac5dd77c3783b536457c6e54b0c\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-30 08:59:36.32055+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-2225-71fc-af35-a79492a50ca1', 'invoice', 'invoice-not-skipped', 'invoice.paid', '{"id": "invoice-not-skipped", "tenant": "skipping"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-30 08:59:36.359729+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-227c-707b-8647-67349cdb0836', 'invoice', 'invoice-not-skipped', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-30T08:59:36.359Z\",\"data\":{\"id\":\"invoice-not-skipped\"}}", "endpointId": "8194fff8-3cce-4aca-9666-c24b15937ba1", "aggregateId": "invoice-not-skipped"}', '{"causation-id": "01a2c62d-2225-71fc-af35-a79492a50ca1", "correlation-id": "8194fff8-3cce-4aca-9666-c24b15937ba1", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"d661352aff0dec6edb600efb9c30c1bc\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-30 08:59:36.445857+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-22a7-75cc-9fdb-8565d1ed34f5', 'user', 'cause', 'user.registered', '{"id": "cause"}', '{}', 1, NULL, '{open}', '2026-12-30 08:59:36.488589+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-22ae-723f-ba47-9211dcd8f176', 'mail', 'untraced', 'mail.requested', '{"id": "untraced"}', '{"causation-id": "foreign", "correlation-id": "foreign", "outbox-sensitive": "[[\"outbox:origin\",\"?\"]]"}', 1, NULL, '{mails}', '2026-12-30 08:59:36.49581+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-22b4-71db-911c-4c2d82a3df3a', 'report', 'retry-after', 'report.exported', '{"id": "retry-after"}', '{}', 1, NULL, '{reports}', '2026-12-30 08:59:36.501249+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-2392-75be-b1c2-eea63a780a5b', 'invoice', 'invoice-sealed', 'invoice.paid', '{"id": "invoice-sealed", "tenant": "sealed"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-30 08:59:36.723171+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-23cb-70aa-9ff4-41549c291fc7', 'account', 'caused', 'account.opened', '{"id": "caused"}', '{"causation-id": "01a2c62d-22a7-75cc-9fdb-8565d1ed34f5", "correlation-id": "01a2c62d-22a7-75cc-9fdb-8565d1ed34f5", "outbox-sensitive": "[[\"outbox:origin\",\"6f5cee0c82f0c4e18f8055d30033933c\"]]"}', 1, NULL, '{welcome}', '2026-12-30 08:59:36.781886+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-23d1-7082-be94-d9e7d5b2fd66', 'invoice', 'invoice-sealed', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2026-12-30T08:59:36.723Z\",\"data\":{\"id\":\"invoice-sealed\"}}", "endpointId": "cb682a52-805a-46ff-a557-7346830cdf03", "aggregateId": "invoice-sealed"}', '{"causation-id": "01a2c62d-2392-75be-b1c2-eea63a780a5b", "correlation-id": "cb682a52-805a-46ff-a557-7346830cdf03", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"c64d2b8cee232be39a080511a26d72a5\"]]"}', 1, NULL, '{customer-webhooks}', '2026-12-30 08:59:36.786417+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-23ee-72d6-b54e-c3869323eef9', 'mail', 'caused-twice', 'mail.requested', '{"id": "caused-twice"}', '{"causation-id": "01a2c62d-23cb-70aa-9ff4-41549c291fc7", "correlation-id": "01a2c62d-22a7-75cc-9fdb-8565d1ed34f5", "outbox-sensitive": "[[\"outbox:origin\",\"6f5cee0c82f0c4e18f8055d30033933c\",\"ca68d4ee486c5ea82044f83a45848208\"]]"}', 1, NULL, '{mails}', '2026-12-30 08:59:36.814796+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-2763-7028-945a-b456b2c0ee61', 'webhook-endpoint', '8194fff8-3cce-4aca-9666-c24b15937ba1', 'webhook.endpoint-changed', '{"change": "enabled", "sinceMs": 1798621176445, "perSecond": 100, "endpointId": "8194fff8-3cce-4aca-9666-c24b15937ba1", "discardSkipped": true}', '{}', 1, NULL, '{customer-webhooks-unsent}', '2026-12-30 08:59:37.700444+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-276e-77df-bcb3-1f99b91d1e47', 'invoice', 'invoice-early', 'invoice.paid', '{"id": "invoice-early", "tenant": "late"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2026-12-30 08:59:37.711092+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-2775-70c2-af35-149df5d784ba', 'refund', 'parsed', 'refund.issued', '{"at": "1970-01-01T00:00:00.000Z", "id": "parsed", "cents": 1250}', '{}', 1, NULL, '{refunds}', '2026-12-30 08:59:37.719366+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-34ca-73d0-9be7-afbfedd95933', 'article', 'backfilled', 'article.published', '{"id": "backfilled", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-30 08:59:41.13824+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-34da-70ff-82e3-5cf24dc55c15', 'article', 'backfill-dead', 'article.published', '{"id": "backfill-dead", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-30 08:59:41.149198+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-34e1-7686-b9b3-95de2d8538d0', 'article', 'backfill-discarded', 'article.published', '{"id": "backfill-discarded", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-30 08:59:41.155543+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-34e7-73fa-8f6d-5e21ff9f8e06', 'article', 'backfill-replayed', 'article.published', '{"id": "backfill-replayed", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-30 08:59:41.161877+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-34ee-759e-9e9b-e6eeaddb59de', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-30 08:59:41.167883+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-34f4-75c4-a0e3-d640cc26edcf', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, 1, '{site}', '2026-12-30 08:59:41.178042+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-3502-750b-9784-1a0333cf584f', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-30 08:59:41.187687+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-3507-77e8-989b-6d0e07624f3f', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, 2, '{site}', '2026-12-30 08:59:41.193786+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-3510-716a-8358-e9a1bcdf65be', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 3}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-30 08:59:41.202554+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-3520-767c-a122-02bc01c5efe6', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 3}', '{"tenant": "a"}', 1, 3, '{site}', '2026-12-30 08:59:41.218605+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-352b-757e-8b5d-7b869e4d5af4', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 4}', '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-30 08:59:41.22915+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-3538-733f-bc69-27ba41437f4a', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 4}', '{"tenant": "a"}', 1, 4, '{site}', '2026-12-30 08:59:41.242149+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-353d-7428-bfa0-a7b04c165e86', 'article', 'overtaken', 'article.moved', '{"id": "overtaken", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, 1, '{site}', '2026-12-30 08:59:41.247562+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-3542-765d-afcf-a2667b04c0b6', 'article', 'overtaken', 'article.moved', '{"id": "overtaken", "to": ["site", "history"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, 2, '{site,history}', '2026-12-30 08:59:41.252436+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-3547-72db-a9a0-70efb33e579b', 'article', 'retired-dead', 'article.rewarded', '{"id": "retired-dead", "to": ["loyalty"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{loyalty}', '2026-12-30 08:59:41.256255+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-381a-7635-91fb-6c118c803091', 'article', 'retired-pending', 'article.rewarded', '{"id": "retired-pending", "to": ["loyalty"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{loyalty}', '2026-12-30 08:59:41.981014+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2c62d-38c2-7113-98cd-96e2c1cad1b4', 'article', 'unserved', 'article.rewarded', '{"id": "unserved", "to": ["unserved"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{unserved}', '2026-12-30 08:59:42.14822+00', NULL);
INSERT INTO public.outbox_event_dedupe VALUES ('\x47a4d1d93c5ec99ee0f90a4ecdb59925c265e6795fcdb2e4528dd2a9117789d0', '{01a2c62c-f31d-75f8-b042-ec4f152b39d3}', '2076-12-17 08:59:24.319874+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x62ff558dfbea0fcbc15d4df50cf8683d7e78a339152b99c9ed6122171cc35367', '{0311e6c7-91b5-7908-80c7-405ded1b14f4}', '2076-12-17 08:59:26.007424+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xdf715f12d9f150009464f9b437cdf8b3d269756a80fd94386b8817c9c5590094', '{}', '2026-12-31 08:59:30.158001+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xa5b7fc4ab14b2d2eda2b7cd93e9aea3b05f58a21bce9e7df9a0f169b36affebb', '{}', '2026-12-31 08:59:30.158001+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xe0d23f1cdc491b1bf93bec9ef8f79a6ff478420622fd3c59e04d576ac4b1d6d8', '{01a2c62d-0a6b-731c-ae69-4cf52582f2bc}', '2027-01-29 08:59:30.286668+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xb130d055cafd748a70b49fe1219fbf1517be017c901ace368869a3abfe4a7ff4', '{}', '2026-12-31 08:59:37.669185+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x44d73a7bd870ab095a50fa91fbb67ca67548f6b7d1c83ca4255b572660f4bce3', '{}', '2026-12-31 08:59:37.669185+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2c62c-f999-702f-a727-5ab9b1312dde', '2020-01-01 00:00:00+00', 1, NULL, NULL, 'order', 'overdue', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "overdue"}', 52, '{"tenant": "a"}', 1, 509298847813569136, '{later}', '2026-12-30 08:59:25.987443+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311e6c7-91a9-7ba8-98a1-6f4f1b7a630a', '2076-12-17 08:59:25.994413+00', 2, NULL, NULL, 'order', 'future', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "future"}', 51, '{"tenant": "a"}', 1, -2944262585316666550, '{later}', '2026-12-30 08:59:25.994603+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311e6c7-91a9-78c7-a617-b6ef17962147', '2076-12-17 08:59:25.994413+00', 3, NULL, NULL, 'order', 'future', 'order.later', '{"note": "Größe 😀", "step": 2, "orderId": "future"}', 51, '{"tenant": "a"}', 1, -2944262585316666550, '{later}', '2026-12-30 08:59:25.994632+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311e6c7-91b5-7908-80c7-405ded1b14f4', '2076-12-17 08:59:26.007424+00', 4, 'payment:1', '\x62ff558dfbea0fcbc15d4df50cf8683d7e78a339152b99c9ed6122171cc35367', 'order', 'cancelable', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "cancelable"}', 55, '{"tenant": "a"}', 1, -976202682046022780, '{later}', '2026-12-30 08:59:26.007693+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2c62f-c925-7190-b4a0-62c5a992ef83', '2026-12-30 09:02:30.182857+00', 5, 'webhook endpoint f69c5b28-e205-46d8-9bab-4b694b7247df enabled', NULL, 'webhook-endpoint', 'f69c5b28-e205-46d8-9bab-4b694b7247df', 'webhook.endpoint-changed', '{"change": "enabled", "endpointId": "f69c5b28-e205-46d8-9bab-4b694b7247df"}', 72, '{}', 1, NULL, '{customer-webhooks-unsent}', '2026-12-30 08:59:30.183097+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2c62f-e685-7074-a14c-cb7ffcaf30d7', '2026-12-30 09:02:37.704006+00', 6, 'webhook endpoint 8194fff8-3cce-4aca-9666-c24b15937ba1 enabled', NULL, 'webhook-endpoint', '8194fff8-3cce-4aca-9666-c24b15937ba1', 'webhook.endpoint-changed', '{"change": "enabled", "sinceMs": 1798621176445, "perSecond": 100, "endpointId": "8194fff8-3cce-4aca-9666-c24b15937ba1", "discardSkipped": true}', 134, '{}', 1, NULL, '{customer-webhooks-unsent}', '2026-12-30 08:59:37.704218+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311e6c7-d025-7559-8a08-0f0c902cec86', '2076-12-17 08:59:41.993708+00', 8, NULL, NULL, 'article', 'retired-shared', 'article.rewarded', '{"id": "retired-shared", "to": ["site", "loyalty"], "note": "Größe 😀", "step": 1}', 78, '{"tenant": "a"}', 1, NULL, '{site}', '2026-12-30 08:59:41.993872+00');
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
INSERT INTO public.outbox_lane VALUES ('memory', 0, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 1, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 2, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 3, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 4, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 5, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 6, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 7, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 8, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 9, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 10, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 11, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 12, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 13, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 14, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 15, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 16, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 17, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 18, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 19, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 20, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 21, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 22, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 23, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 24, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 25, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 26, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 27, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 28, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 29, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 30, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 31, 'shared', '2026-12-30 09:00:18.102727+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('chained', 0, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 1, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 2, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 3, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 4, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 5, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 6, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 7, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 8, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 9, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 10, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 11, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 12, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 13, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 14, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 15, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 16, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 17, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 18, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 19, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 20, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 21, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 22, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 23, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 24, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 25, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 26, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 27, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 28, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 29, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 30, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 31, 'shared', '2026-12-30 09:00:24.572017+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('audited', 0, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 1, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 2, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 3, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 4, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 5, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 6, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 7, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 8, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 9, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 10, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 11, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 12, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 13, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 14, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 15, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 16, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 17, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 18, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 19, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 20, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 21, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 22, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 23, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 24, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('audited', 25, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 26, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 27, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 28, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 29, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 30, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 31, 'shared', '2026-12-30 09:00:29.640272+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('site', 0, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 1, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 2, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 3, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 4, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 5, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 6, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 7, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 8, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 9, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 10, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 11, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 12, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 13, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 14, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 15, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 16, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 17, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 18, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 19, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 20, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 21, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 22, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 23, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 24, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 25, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 26, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 27, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 28, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 29, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 30, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 31, 'shared', '2026-12-30 09:00:41.382822+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 0, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 1, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 2, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 3, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 4, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 5, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 6, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 7, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 8, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 9, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 10, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 11, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 12, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 13, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 14, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 15, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 16, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 17, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 18, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 19, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('history', 31, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('history', 20, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 21, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 22, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 23, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 24, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 25, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 26, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 27, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 28, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 29, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 30, 'shared', '2026-12-30 09:00:41.405418+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_schema_version VALUES ('inbox', 3, 1, '2026-12-30 08:59:17.487533+00');
INSERT INTO public.outbox_schema_version VALUES ('outbox', 7, 1, '2026-12-30 08:59:17.783246+00');
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c62d-0805-743c-9a91-76d81df8c530', '"public"."outbox_event"', '[{"atMs": 1798621169759, "status": 204, "durationMs": 48}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c62d-081e-751c-8b25-ab48ba6e379b', '"public"."outbox_event"', '[{"atMs": 1798621169760, "number": 1, "reason": "status", "status": 410, "durationMs": 59}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c62d-083c-760f-ba20-f0216949f0bd', '"public"."outbox_event"', '[{"atMs": 1798621169760, "number": 1, "reason": "status", "status": 500, "durationMs": 60}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c62d-1935-71bc-bb2c-e89e06c655f5', '"public"."outbox_event"', '[{"atMs": 1798621174137, "number": 1, "reason": "status", "status": 401, "response": "Größe 😀 [masked]", "durationMs": 55}, {"atMs": 1798621174769, "status": 204, "durationMs": 7}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c62d-1c96-735e-b9f4-cfc7720e172a', '"public"."outbox_event"', '[{"atMs": 1798621174985, "number": 1, "reason": "status", "status": 400, "durationMs": 1}, {"atMs": 1798621175185, "number": 1, "reason": "status", "status": 400, "durationMs": 10}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c62d-1e6f-77aa-b75d-bf21172bf1f8', '"public"."outbox_event"', '[{"atMs": 1798621175464, "number": 1, "reason": "status", "status": 400, "durationMs": 2}, {"atMs": 1798621175693, "number": 1, "reason": "status", "status": 400, "durationMs": 1}, {"atMs": 1798621175975, "status": 204, "durationMs": 1}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c62d-20f5-763f-b88d-05593cc6d4e9', '"public"."outbox_event"', '[{"atMs": 1798621176088, "status": 204, "durationMs": 5}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c62d-23d1-7082-be94-d9e7d5b2fd66', '"public"."outbox_event"', '[{"atMs": 1798621176820, "reason": "sender"}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2c62d-216f-741f-9db9-e151bc0d26bc', '"public"."outbox_event"', '[{"atMs": 1798621176193, "number": 1, "reason": "status", "status": 400, "durationMs": 2}]', true);
INSERT INTO public.outbox_webhook_endpoint VALUES ('2d9c7926-cbc8-41f7-96a2-ac9995d81cb9', 'rotated', 'http://127.0.0.1:42623/rotated', '{invoice.paid}', '[{"sealed": "/jApw5l9QOrqAwDC.dbJuMAuVkd4niaOn0ZdIDeX2gnLeoXAbExBFpbmpdxFEg2ddIozlU6OSfAMKuPOKaEk=.R6pLWAorA78bessf3EsXpQ=="}, {"sealed": "0frrEjFFXeH4QaJy.XXDwW5D0vjwUurWIPU6SYOW5KpgRI48YPDaJwL/Y8YJc9rwBjmWks9ln5leu1w6F3y8=.spbR6HYPnSYfZ/7XQHqldg==", "expiresAtMs": 3375421169458}]', '2026-12-30 08:59:29.361672+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-30 08:59:29.361291+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('f3ebfa22-8615-4082-ac9b-c1d81d91679a', 'disabled', 'http://127.0.0.1:42623/disabled', NULL, '[{"sealed": "94ugeA/V2x27O/b2.PrBFNS+HRPIlQhAf83Gw5i4LL8Fzx2DFNRxLFU6eGoyGMx1N6iCh2w1Swa9Sqiuv1+M=.j3e+s4OlAMMbPrH3qfhhCQ=="}]', '2026-12-30 08:59:29.383973+00', NULL, NULL, '2026-12-30 08:59:29.470405+00', 'manual', NULL, NULL, '2026-12-30 08:59:29.383042+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('b374113c-0074-4f6e-93eb-2c9b8a1460b6', 'failing', 'http://127.0.0.1:42623/failing', NULL, '[{"sealed": "M1Ty0XKYGgI/ootj.gAmJRJXdZl0P2zauwwnLjyjm3bLsHYMw1+wcksqTnT5n9CEK91xfMLsDwfCas+xrAmo=.xk03j9SmkmW4hVAb4IKTqg=="}]', '2026-12-30 08:59:29.420745+00', '2026-12-30 08:59:29.822353+00', '2026-12-30 08:59:29.822353+00', NULL, NULL, NULL, NULL, '2026-12-30 08:59:29.420661+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('4820eee9-6f90-4363-b5d7-5b19ec364283', 'gone', 'http://127.0.0.1:42623/gone', NULL, '[{"sealed": "AAXsVf1YEHEv6N7t.y5T61hB/dwWsEzhEJD3cIgRks3RaWLRj4+gEGGhrKSxvk+4cl2bxTcEKuaInW/NgfM0=.Xya0rfN8rr1fS/oco/GU/A=="}]', '2026-12-30 08:59:29.441673+00', NULL, NULL, '2026-12-30 08:59:29.823012+00', 'gone', NULL, NULL, '2026-12-30 08:59:29.441526+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('f69c5b28-e205-46d8-9bab-4b694b7247df', 'enabled', 'http://127.0.0.1:42623/enabled', NULL, '[{"sealed": "5l4mYHfw68C/4P8D.eDMCRFYIY1x8RPwLP9YbWto4bed3tWJoq5ps68vm3ycBR1JxDuukQwimObDE67pshwI=.VDK5CuJxFMGfh8WzG8nwlg=="}]', '2026-12-30 08:59:29.410252+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-30 08:59:29.410114+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('3ffa2231-278f-4c15-ac62-f15ed649e5ff', 'logged', 'http://127.0.0.1:42487/logged', NULL, '[{"sealed": "0FMCVK8bHU0WaVTz.RIX9ukNcLzcr73FJWqasHHtf7MfgzlW9ynq0fw4+KoHPXkujvPo3hiBqM6JCI+S82Ow=.LuGN0kMZpLFCs9hX8U8vGA=="}]', '2026-12-30 08:59:33.571353+00', NULL, '2026-12-30 08:59:34.200292+00', NULL, NULL, 'Größe 😀', '{"names": ["x-api-key"], "sealed": "7mrsz6kGpExzniX9.z4zFgzkKlMoiMnoRiTPoCPqLHR9b1qHaxtK8brS3ZEmMQj0=.dO3JBty/9rycXeYnzZtOfQ=="}', '2026-12-30 08:59:33.571122+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('15ea9b77-811f-4ea0-a767-4be62afeb89e', 'reported', 'http://127.0.0.1:42487/reported', NULL, '[{"sealed": "x77F4MTT9KG8D5p/.DD3E/F7FE2h2vbeJbHQH6+gAcLKTHOhsYnmH7t/HUkiU0gsh8hb4II8SwYS0FWiznig=.zDh6sazCQuIlDQPo6me2EA=="}]', '2026-12-30 08:59:34.830101+00', '2026-12-30 06:59:35.03142+00', '2026-12-30 08:59:35.1958+00', NULL, NULL, NULL, NULL, '2026-12-30 08:59:34.829927+00', '2026-12-30 08:59:35.206946+00');
INSERT INTO public.outbox_webhook_endpoint VALUES ('b4506f55-cbb2-41fb-9808-d971ff7470ec', 'mended', 'http://127.0.0.1:42487/mended', NULL, '[{"sealed": "bGnMYCz3603sB095.NF8BSX4dJOiU7PgKyw8MNFHcUAxK1XAoBXzhwwbHkr72kNO9Kjj0dn3KubQpnAncL5E=.5gDTR9sRKTqnCC4PzxYeDA=="}]', '2026-12-30 08:59:35.330265+00', NULL, '2026-12-30 08:59:35.695009+00', NULL, NULL, NULL, NULL, '2026-12-30 08:59:35.33008+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('44f09d26-7094-4cf7-b207-045593591401', 'resent', 'http://127.0.0.1:42487/resent', NULL, '[{"sealed": "i4pnuN/BoAeXt9ha.iJgKz7i/XQHt2YUtqWYYJih0ZIzQaCR1VxKbk0R8E13lOxVH0xGBV0IgHFoQ97Ei0tY=.t0KLLuAW3vwi347LObXing=="}]', '2026-12-30 08:59:36.028667+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-30 08:59:36.028558+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('2d522d1e-bd3c-486c-bba9-f46f12379a68', 'unsubscribed', 'http://127.0.0.1:42487/unsubscribed', '{invoice.voided}', '[{"sealed": "ck4ax9KxkAVSDnji.Y1C4S/YBel05PCwnyCLvvyKIZZj59Gs45l6/JpwJ80/ECAKMrvlKYJafMkmt+YQZjIE=.LGI/SewD+zmzSreuiNi4cA=="}]', '2026-12-30 08:59:36.111988+00', '2026-12-30 08:59:36.195465+00', '2026-12-30 08:59:36.195465+00', NULL, NULL, NULL, NULL, '2026-12-30 08:59:36.111829+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('cb682a52-805a-46ff-a557-7346830cdf03', 'sealed', 'http://127.0.0.1:42487/sealed', NULL, '[{"sealed": "V0O6Y/vkjaU1QNwX.8r/ZE8RKZaYCE0Rx92H+D441G0X4+x4n6Zg3HX/84O3g4X7u2no74yhPvUGfyGdleT4=.NNmL91lcTLGWBY3SxNt1vg=="}]', '2026-12-30 08:59:36.716451+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-30 08:59:36.716288+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('8194fff8-3cce-4aca-9666-c24b15937ba1', 'skipping', 'http://127.0.0.1:42487/skipping', NULL, '[{"sealed": "RelUE99geffv3wh2.2Sh+qdZBtX5Z9Uny6ZgRvYW2OqQfv2DkQSf7xD4tI7yp128Y4QOAh7OgdH1JGGiZfwg=.S6mLKn6CwTbWQjNIpo5B4w=="}]', '2026-12-30 08:59:36.225913+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-30 08:59:36.225818+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('f70802c8-c23f-4bab-8628-7ad13fb4da12', 'late', 'http://127.0.0.1:42487/late', NULL, '[{"sealed": "A8a4k8qwC86G4I8m.1fHDUbm4dGrFXLiQqfHB4lzXp3uftzYECGELtmZtYHgmrmG9j3qnjFPt7iAt1qOxVMU=.Kz0hZNVBFeO4AJiDe4s++g=="}]', '2026-12-30 08:59:37.712475+00', NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-30 08:59:37.71236+00', NULL);
INSERT INTO public.processed_events VALUES ('shipping', 'processed', 'order.placed', '\xdd72bda3798c8bfe267a8df79bef035e7988b960303ff6131f417d74bc9c6bbf', '42', '2026-12-30 08:59:19.331927+00', NULL);
INSERT INTO public.processed_events VALUES ('billing', 'fifth', 'order.step', '\xc65546df09dafe5a239d43e0fd403b54fcae46746ff818f72f73dc5c9f3ffe95', NULL, '2026-12-30 08:59:26.017251+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c62d-06e0-7059-a783-7682f615bbf0', 'invoice.paid', '\x69b38f4d33cb1d221f29d5212ec6dac884b8fd46eb0ee5c12cbe34a107fa5023', NULL, '2026-12-30 08:59:29.648738+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c62d-06f5-730a-9a61-3170ec9ea26b', 'invoice.paid', '\xfe8cafe999b59dcebe6e555fe61917db95de51325f959a1677234f7db43cc87f', NULL, '2026-12-30 08:59:29.651902+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c62d-0728-76ea-975f-769c56da0c0c', 'invoice.paid', '\xe2efd696edfcec2dec718d70f373e1520a5c017102d7dbaa3830b78599cf1cbd', NULL, '2026-12-30 08:59:29.679466+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c62d-0707-731f-bbdf-395431b69586', 'invoice.paid', '\xfea0a0a4b291fbb89b1db9922ef4babc685a2599b04d09ed6a880159357dd47f', NULL, '2026-12-30 08:59:29.708581+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c62d-0711-70e5-82b9-d1aa92a8bf22', 'invoice.paid', '\x9eacafff3c4cce56315c4423d26e245bdf74b3b5479f37cd69b82d5cf7f636d7', NULL, '2026-12-30 08:59:29.711703+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c62d-174e-77cd-af5f-961bafa905b7', 'invoice.paid', '\x0756546c0727cdb04e2facfa5b9042a8b187b5bfe8ef0ccb0b97c35f6482321a', NULL, '2026-12-30 08:59:34.043959+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c62d-1c34-7180-a8dd-d5e576f602ad', 'invoice.paid', '\x9e7429d08a0d70d117d4bdb0a976d9611ae9afc54af4d484d3813fb77d2c129e', NULL, '2026-12-30 08:59:34.929482+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c62d-1e2c-729c-95e8-9889901d3b40', 'invoice.paid', '\x7a0c09feb08177e1e4a34954c91051e37dc9e255236b59b0c519fe2f5e7b7d55', NULL, '2026-12-30 08:59:35.404676+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c62d-20de-769c-a812-5b2536cd99b5', 'invoice.paid', '\xc974edf3258e082eb52d1625561e7602160736ad7907938397bfe798df03a228', NULL, '2026-12-30 08:59:36.050365+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c62d-2137-712b-8e0e-160add2a3201', 'invoice.paid', '\xc87617fb9ec90dc52f96442f0a230ba4bb7517f495d7e6c929f53355fef87e5a', NULL, '2026-12-30 08:59:36.169035+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c62d-21b8-76c7-b0e0-f4ff55c69416', 'invoice.paid', '\xcae0c2eed1ca86822855dc363655c2e8dc6509e1cc1b9ad8b1b23d7006a6b1fd', NULL, '2026-12-30 08:59:36.311206+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c62d-2225-71fc-af35-a79492a50ca1', 'invoice.paid', '\xf32dafd260563413fab7a17b1343e4e9fef8e7b920b5ebfd7eba11daab1edf01', NULL, '2026-12-30 08:59:36.422601+00', NULL);
INSERT INTO public.processed_events VALUES ('import', 'foreign', 'user.imported', '\x450e62f7c74f787dab6240759c2d183b563326a662c9b7845fd085f40de84607', NULL, '2026-12-30 08:59:36.490305+00', NULL);
INSERT INTO public.processed_events VALUES ('open', '01a2c62d-22a7-75cc-9fdb-8565d1ed34f5', 'user.registered', '\x4446dfaa755814dde82c5ce61c8a22132dc26bcf1c1c1138ecb43635d12de01c', NULL, '2026-12-30 08:59:36.773784+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2c62d-2392-75be-b1c2-eea63a780a5b', 'invoice.paid', '\x2c208a407d10970cb60eb965d1fb7cb8a0caf91e483bf00821090acb58ec7727', NULL, '2026-12-30 08:59:36.775482+00', NULL);
INSERT INTO public.processed_events VALUES ('welcome', '01a2c62d-23cb-70aa-9ff4-41549c291fc7', 'account.opened', '\xe400d9e525550e792d97a99498b25a0e4db268d4b003512a7021cd1151e2582e', NULL, '2026-12-30 08:59:36.811474+00', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (1, 'shipping', 'failing', 'order.placed', 1, 'the handler failed', '2026-12-30 08:59:19.825339+00', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (2, 'shipping', 'parked', 'order.placed', 1, 'the handler failed', '2026-12-30 08:59:19.827762+00', '2026-12-30 08:59:19.827762+00', 'a queue', '', '{}', '\x7b227370656376657273696f6e223a22312e30222c226964223a227061726b6564222c22736f75726365223a222f6f222c2274797065223a226f726465722e706c61636564222c2264617461223a7b226f726465724964223a2230313938633064652d303030302d373030302d383030302d303030303030303030303031222c22616d6f756e7443656e7473223a3130307d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (3, 'billing', 'deferred', 'order.placed', 0, 'the handler failed', '2026-12-30 08:59:26.338359+00', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (5, 'billing', 'binary', 'order.placed', 1, 'the handler failed', '2026-12-30 08:59:26.387154+00', '2026-12-30 08:59:26.387154+00', 'a queue', 'application/octet-stream', '{"tenant": "Größe"}', '\x00ff', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (6, 'partner', 'uncommitted', 'signed', 1, 'TransactionNotCommittedError [OUTBOX_TRANSACTION_NOT_COMMITTED]: event uncommitted was acknowledged and then rolled back. Redrive it, or send it again. Exclude the route from that middleware, and use "aroundHandler" for its settings.: caused by Error: rolled back', '2026-12-30 08:59:37.018884+00', '2026-12-30 08:59:37.018884+00', 'HTTP route Partner.receive', 'application/json', '{}', '\x7b226576656e74223a7b226964223a22756e636f6d6d6974746564222c22736f75726365223a2248545450222c2274797065223a227369676e6564222c227061796c6f6164223a7b226964223a22756e636f6d6d6974746564222c226e6f7465223a224772c3b6c39f6520f09f9880227d2c2268656164657273223a7b7d2c2276657273696f6e223a317d2c2273657474696e6773223a7b226170702e74656e616e74223a226e6f727468227d7d', NULL);
INSERT INTO public.processed_events_operation OVERRIDING SYSTEM VALUE VALUES (1, '2026-12-30 08:59:26.380567+00', 'operator', 'inbox-discard', 'fixture', '{"consumers": ["billing"], "messageIds": ["discarded"]}', 1);
INSERT INTO public.processed_events_sequence VALUES ('billing', '\xc1646a4dbd4088dd68f49aae5ac4be9797d992e01f69e7fa2b0b6ee7a9e55932', '5');
INSERT INTO public.processed_events_sequence VALUES ('billing', '\xfc3574b9e2be0254507474283fb79426fb3ba4a5403429a1c8a167aaaee5123e', '{"sequence":"5"}');
SELECT pg_catalog.setval('public.outbox_delivery_id_seq', 110, true);
SELECT pg_catalog.setval('public.outbox_delivery_operation_id_seq', 25, true);
SELECT pg_catalog.setval('public.outbox_delivery_relay_mode', 1, false);
SELECT pg_catalog.setval('public.outbox_delivery_token', 247, true);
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
