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
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (4, '01a2d3df-dd30-77b9-b5fe-ee1a322ec906', 'memory', -8585345737115112284, 4, 0, true, 53, 1, 0, '2027-01-02 01:33:02.110402+00', NULL, NULL, 18445828, 'responded 500', '2027-01-02 00:49:53.460979+00', NULL, '[{"at": "2027-01-02T00:49:53.958606+00:00", "error": "responded 500", "attempt": 1}]', false, false, 0, false, '2027-01-02 00:49:53.953187+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (9, '01a2d3df-dd31-7022-88dd-3e2b20570b6a', 'memory', 3531214584680711034, 26, 0, false, 49, 0, 0, '2027-01-02 00:49:53.461135+00', NULL, NULL, 18445828, NULL, '2027-01-02 00:49:53.461135+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (2, '01a2d3df-d048-7607-9e9b-13072eabb120', 'memory', 3198945319346908254, 30, 2, false, 54, 1, 0, '2027-01-02 00:49:50.195792+00', NULL, NULL, 8139762, NULL, '2027-01-02 00:49:50.195792+00', '2027-01-02 00:49:51.178043+00', NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (6, '01a2d3df-dd30-77b9-b5fe-f60e7c124f10', 'memory', 3531214584680711034, 26, 1, true, 49, 1, 0, '2027-01-02 00:49:53.4611+00', NULL, NULL, 18445828, 'responded 422', '2027-01-02 00:49:53.4611+00', NULL, '[{"at": "2027-01-02T00:49:53.787524+00:00", "error": "responded 422", "attempt": 1}]', false, true, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (8, '01a2d3df-dd31-7022-88dd-38dcd4a4ba46', 'memory', 3138784988434991054, 14, 0, true, 53, 0, 3, '2027-01-02 00:49:57.182046+00', NULL, NULL, 18445828, 'responded 422', '2027-01-02 00:49:53.461126+00', NULL, '[{"at": "2027-01-02T00:49:53.788098+00:00", "error": "responded 422", "attempt": 1}, {"at": "2027-01-02T00:49:57.182048+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, '2027-01-02 00:49:57.182066+00', NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (12, '01a2d3df-ebd0-72ff-b44d-a82e5d3e4f1c', 'memory', -2646137609640480637, 3, 0, false, 52, 0, 0, '2027-01-02 00:49:57.217183+00', NULL, NULL, 0, NULL, '2027-01-02 00:49:57.217183+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (13, '01a2d3df-ebd1-74db-a76e-4ba56f0a9481', 'memory', -2646137609640480637, 3, 0, false, 52, 0, 0, '2027-01-02 00:49:57.217426+00', NULL, NULL, 0, NULL, '2027-01-02 00:49:57.217426+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (14, '01a2d3df-ebd1-74db-a76e-4ee3e4f968d9', 'other', NULL, NULL, 0, false, 51, 0, 0, '2027-01-02 00:49:57.217446+00', NULL, NULL, 0, NULL, '2027-01-02 00:49:57.217446+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (10, '01a2d3df-dd63-76ce-bc0f-d54e21937b29', 'other', NULL, NULL, 0, false, 56, 0, 0, '2027-01-02 00:49:54.664523+00', NULL, NULL, 17390372, 'destination unreachable: connection refused', '2027-01-02 00:49:53.509623+00', NULL, NULL, false, false, 0, false, '2027-01-02 00:49:53.682843+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (5, '01a2d3df-dd30-77b9-b5fe-f2ec926fd505', 'memory', 6039738314966916317, 29, 0, true, 53, 0, 0, '2027-01-02 01:49:53.762563+00', NULL, NULL, 18445828, 'deferred: not yet', '2027-01-02 00:49:53.461087+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (11, '01a2d3df-eadd-74ef-8370-9bee1b7b5b4a', 'memory', 4794054482570354649, 25, 0, false, 51, 1, 0, '2027-01-02 00:49:57.012639+00', 'fixture', '2027-01-02 00:50:27.136781+00', 21609578, NULL, '2027-01-02 00:49:57.012639+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (16, '01a2d3e0-2c09-77ef-aba1-3ce91ad1dcc5', 'chained', 2598036521121182813, 29, 0, false, 60, 0, 0, '2027-01-02 00:50:13.677043+00', NULL, NULL, 29197609, NULL, '2027-01-02 00:50:13.677044+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (17, '01a2d3e0-2c09-77ef-aba1-4104412dff7f', 'chained', 2598036521121182813, 29, 0, false, 60, 0, 0, '2027-01-02 00:50:13.677071+00', NULL, NULL, 29197609, NULL, '2027-01-02 00:50:13.677071+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (15, '01a2d3e0-2bef-74b9-9e2a-e19cd9de9ed3', 'chained', 2598036521121182813, 29, 0, true, 60, 1, 0, '2027-01-02 00:57:54.90135+00', NULL, NULL, 29197609, 'responded 500', '2027-01-02 00:50:13.676812+00', NULL, '[{"at": "2027-01-02T00:50:14.411522+00:00", "error": "responded 500", "attempt": 1}]', false, true, 0, false, '2027-01-02 00:50:14.411061+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (21, '01a2d3e0-2c95-7238-949e-658eb6d04605', 'chained', 7663906213480179022, 14, 1, false, 53, 1, 0, '2027-01-02 00:50:13.78809+00', NULL, NULL, 29197609, 'responded 422', '2027-01-02 00:50:13.78809+00', NULL, '[{"at": "2027-01-02T00:50:14.38942+00:00", "error": "responded 422", "attempt": 1}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (19, '01a2d3e0-2c7c-711e-966c-26b3dd08b2e9', 'chained', 3912047141850050093, 13, 0, false, 56, 0, 0, '2027-01-02 00:50:13.760789+00', NULL, NULL, 29197609, NULL, '2027-01-02 00:50:13.760789+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (20, '01a2d3e0-2c7c-711e-966c-2b0f1d3d89e6', 'chained', 3912047141850050093, 13, 0, false, 56, 0, 0, '2027-01-02 00:50:13.760804+00', NULL, NULL, 29197609, NULL, '2027-01-02 00:50:13.760804+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (18, '01a2d3e0-2c7c-711e-966c-211dec75c947', 'chained', 3912047141850050093, 13, 1, true, 56, 1, 0, '2027-01-02 00:50:13.760689+00', NULL, NULL, 29197609, 'responded 422', '2027-01-02 00:50:13.760689+00', NULL, '[{"at": "2027-01-02T00:50:14.389245+00:00", "error": "responded 422", "attempt": 1}]', false, true, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (62, '01a2d3e1-3f37-71ea-aa53-5e290cc8a341', 'customer-webhooks', NULL, NULL, 1, false, 211, 1, 0, '2027-01-02 00:51:24.092379+00', NULL, NULL, 224376140, 'endpoint a14a603a-fd43-4177-b833-71787f056fd2: the endpoint is disabled.', '2027-01-02 00:51:24.092379+00', NULL, '[{"at": "2027-01-02T00:51:24.27689+00:00", "error": "endpoint a14a603a-fd43-4177-b833-71787f056fd2: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'a14a603a-fd43-4177-b833-71787f056fd2', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (25, '01a2d3e0-2f83-7429-a453-9f1ab8db369f', 'limited', NULL, NULL, 0, false, 52, 0, 0, '2027-01-02 00:50:14.533529+00', NULL, NULL, 0, NULL, '2027-01-02 00:50:14.53353+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (64, '01a2d3e1-406c-7700-a559-f5474dfb4929', 'mails', NULL, NULL, 0, false, 17, 0, 0, '2027-01-02 00:51:24.402808+00', NULL, NULL, 0, NULL, '2027-01-02 00:51:24.402808+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (26, '01a2d3e0-2f83-7429-a453-a35b62e81217', 'down', NULL, NULL, 0, false, 49, 0, 0, '2027-01-02 01:33:38.403682+00', NULL, NULL, 37059254, 'destination unreachable: connection refused', '2027-01-02 00:50:14.533542+00', NULL, NULL, false, false, 0, false, '2027-01-02 00:50:14.66419+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (27, '01a2d3e0-301d-7714-b834-017022aa75a7', 'crashing', NULL, NULL, 0, false, 52, 3, 0, '2027-01-02 00:50:14.688388+00', 'fixture', '2027-01-02 00:50:46.774769+00', 53182935, NULL, '2027-01-02 00:50:14.688388+00', NULL, '[{"at": "2027-01-02T00:50:16.076733+00:00", "error": "the lease of the last attempt ended without an outcome (process died or hung)", "attempt": 1}, {"at": "2027-01-02T00:50:16.813444+00:00", "error": "the lease of the last attempt ended without an outcome (process died or hung)", "attempt": 2}]', false, false, 2, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (28, '01a2d3e0-2c95-7238-949e-6bee161b45e5', 'chained', -7196170306861064110, 18, 0, false, 58, 0, 5, '2027-01-02 00:50:16.850596+00', NULL, NULL, 0, NULL, '2027-01-02 00:50:16.850596+00', NULL, '[{"at": "2027-01-02T00:50:16.850514+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (65, '01a2d3e1-4085-72fd-8af3-fb3041870c29', 'reports', NULL, NULL, 0, false, 20, 1, 0, '2027-01-02 01:51:26.13981+00', NULL, NULL, 227932928, 'responded 502', '2027-01-02 00:51:24.422042+00', NULL, '[{"at": "2027-01-02T00:51:26.139812+00:00", "error": "responded 502", "attempt": 1, "retryAfterMs": 3600000}]', false, false, 0, false, '2027-01-02 00:51:26.121573+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (67, '01a2d3e1-46f8-75ca-9201-b5c5dcd4592e', 'customer-webhooks', NULL, NULL, 0, false, 201, 0, 0, '2027-01-02 01:22:06.093123+00', NULL, NULL, 237280585, 'endpoint bf36a02d-928b-41d8-aade-24eda0627f81: the endpoint could not be loaded: none of the "keys" of WebhooksModule opens its secret. Add the key that sealed it, or rotate the secret.', '2027-01-02 00:51:26.079431+00', NULL, NULL, false, false, 0, false, '2027-01-02 00:51:26.469974+00', NULL, 'bf36a02d-928b-41d8-aade-24eda0627f81', 'endpoint:bf36a02d-928b-41d8-aade-24eda0627f81', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (91, '01a2d3e1-bd08-7349-b5ce-4081d3e91f23', 'index', NULL, NULL, 1, false, 74, 1, 15, '2027-01-02 00:51:59.018661+00', NULL, NULL, 255340319, 'responded 422', '2027-01-02 00:51:59.018661+00', NULL, '[{"at": "2027-01-02T00:52:00.038113+00:00", "error": "responded 422", "attempt": 1}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (69, '01a2d3e1-4818-763d-baf7-87ab755a6474', 'mails', NULL, NULL, 0, false, 21, 0, 0, '2027-01-02 00:51:26.362883+00', NULL, NULL, 0, NULL, '2027-01-02 00:51:26.362884+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (70, '01a2d3e1-3569-707e-9a13-fa7288223a6c', 'customer-webhooks', NULL, NULL, 0, false, 206, 0, 13, '2027-01-02 00:51:30.012413+00', NULL, NULL, 0, NULL, '2027-01-02 00:51:30.012413+00', NULL, '[{"at": "2027-01-02T00:51:30.012386+00:00", "redrivenBy": "WebhooksModule"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (71, '01a2d3e1-5c9a-73aa-97cb-af4a68efd048', 'customer-webhooks-unsent', NULL, NULL, 0, false, 134, 0, 0, '2027-01-02 00:51:31.622405+00', NULL, NULL, 0, NULL, '2027-01-02 00:51:31.622405+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (72, '01a2d3e1-5cc6-771d-a1d5-3d94e0fbd31c', 'customer-webhooks-fan-out', NULL, NULL, 0, false, 38, 0, 0, '2027-01-02 00:51:31.655139+00', NULL, NULL, 0, NULL, '2027-01-02 00:51:31.655139+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (73, '01a2d3e1-5cfb-75d9-8eb0-804d62928100', 'refunds', NULL, NULL, 0, false, 60, 0, 0, '2027-01-02 00:51:31.712332+00', NULL, NULL, 0, NULL, '2027-01-02 00:51:31.712332+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (103, '01a2d3e1-be47-76f4-8f46-ef031cc1f3c9', 'counter', NULL, NULL, 0, false, 72, 0, 20, '2027-01-02 00:52:00.428383+00', NULL, NULL, 0, NULL, '2027-01-02 00:52:00.428383+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (36, '01a2d3e0-8bc3-713c-8a21-cb3bafa2998b', 'customer-webhooks', NULL, NULL, 1, false, 231, 1, 0, '2027-01-02 00:50:38.167076+00', NULL, NULL, 66245883, 'endpoint 8aca7ced-3142-43ab-bf95-017fa09d3482: the endpoint is disabled.', '2027-01-02 00:50:38.167077+00', NULL, '[{"at": "2027-01-02T00:50:38.997443+00:00", "error": "endpoint 8aca7ced-3142-43ab-bf95-017fa09d3482: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, '8aca7ced-3142-43ab-bf95-017fa09d3482', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (39, '01a2d3e0-8cdb-750b-a3fa-df532d1f8ac3', 'customer-webhooks', NULL, NULL, 1, false, 229, 1, 0, '2027-01-02 00:50:38.447998+00', NULL, NULL, 66245883, 'endpoint e6f79bc7-86cb-404a-8717-759b95f6edc6: the endpoint is disabled.', '2027-01-02 00:50:38.447998+00', NULL, '[{"at": "2027-01-02T00:50:38.997653+00:00", "error": "endpoint e6f79bc7-86cb-404a-8717-759b95f6edc6: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'e6f79bc7-86cb-404a-8717-759b95f6edc6', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (37, '01a2d3e0-8bf2-736c-bdfe-bae1c9c8e243', 'customer-webhooks', NULL, NULL, 0, false, 223, 1, 0, '2027-01-02 01:50:39.689471+00', NULL, NULL, 66245883, 'endpoint 7c07c2eb-eb9a-436a-90ea-e1ba5e48ef94: the server responded 410.', '2027-01-02 00:50:38.212555+00', NULL, '[{"at": "2027-01-02T00:50:39.689472+00:00", "error": "endpoint 7c07c2eb-eb9a-436a-90ea-e1ba5e48ef94: the server responded 410.", "attempt": 1}]', false, false, 0, false, '2027-01-02 00:50:39.68911+00', NULL, '7c07c2eb-eb9a-436a-90ea-e1ba5e48ef94', 'endpoint:7c07c2eb-eb9a-436a-90ea-e1ba5e48ef94', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (38, '01a2d3e0-8ca6-74aa-9c63-5ef60b006779', 'customer-webhooks', NULL, NULL, 0, false, 229, 1, 0, '2027-01-02 01:50:39.689714+00', NULL, NULL, 66245883, 'endpoint ec91d8db-5a74-4454-9db2-0689c13d0d1e: the server responded 500.', '2027-01-02 00:50:38.412117+00', NULL, '[{"at": "2027-01-02T00:50:39.689715+00:00", "error": "endpoint ec91d8db-5a74-4454-9db2-0689c13d0d1e: the server responded 500.", "attempt": 1}]', false, false, 0, false, '2027-01-02 00:50:39.68911+00', NULL, 'ec91d8db-5a74-4454-9db2-0689c13d0d1e', 'endpoint:ec91d8db-5a74-4454-9db2-0689c13d0d1e', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (40, '01a2d3e0-9964-73ec-be15-23136bbb5187', 'audited', -9210661910680325884, 4, 0, false, 24, 1, 0, '2027-01-02 00:50:41.668939+00', 'fixture', '2027-01-02 00:51:12.052967+00', 84785348, NULL, '2027-01-02 00:50:41.668939+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, true);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (41, '01a2d3e0-9d92-72ef-a83d-8780da05c7ae', 'audited', -9210661910680325884, 4, 0, false, 24, 0, 0, '2027-01-02 00:50:42.708542+00', NULL, NULL, 0, NULL, '2027-01-02 00:50:42.708543+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (42, '01a2d3e0-9e53-7380-8d0f-1aa1bc2f80e5', 'customer-webhooks-unsent', NULL, NULL, 0, false, 72, 0, 0, '2027-01-02 00:50:42.904953+00', NULL, NULL, 0, NULL, '2027-01-02 00:50:42.904953+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (43, '01a2d3e0-9e74-7288-93bc-1b5a26707d1e', 'customer-webhooks-fan-out', NULL, NULL, 0, false, 42, 0, 0, '2027-01-02 00:50:42.935771+00', NULL, NULL, 0, NULL, '2027-01-02 00:50:42.935771+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (44, '01a2d3e0-9e9b-776e-b935-4b2dec76bf15', 'prices', NULL, NULL, 0, false, 60, 0, 0, '2027-01-02 00:50:43.087172+00', NULL, NULL, 0, NULL, '2027-01-02 00:50:43.087172+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (45, '01a2d3e0-a041-74c4-af4e-458f680c317d', 'provider', NULL, NULL, 0, false, 16643, 0, 0, '2027-01-02 00:50:43.411649+00', NULL, NULL, 0, NULL, '2027-01-02 00:50:43.411649+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (50, '01a2d3e1-2383-755c-a54f-c8df89d9ae5c', 'notices', NULL, NULL, 0, false, 155, 0, 0, '2027-01-02 00:51:17.001371+00', NULL, NULL, 0, NULL, '2027-01-02 00:51:17.001371+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (49, '01a2d3e1-1be6-76f6-8fea-761be3c3f3dc', 'customer-webhooks', NULL, NULL, 1, false, 205, 1, 10, '2027-01-02 00:51:16.568003+00', NULL, NULL, 128262216, 'endpoint 6d475de7-bcbd-45d8-af4a-94b53637a341: retries exhausted after 1: the server responded 400.', '2027-01-02 00:51:15.085466+00', NULL, '[{"at": "2027-01-02T00:51:15.322535+00:00", "error": "endpoint 6d475de7-bcbd-45d8-af4a-94b53637a341: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-02T00:51:16.568006+00:00", "redrivenBy": "WebhooksModule"}, {"at": "2027-01-02T00:51:17.074117+00:00", "error": "endpoint 6d475de7-bcbd-45d8-af4a-94b53637a341: retries exhausted after 1: the server responded 400.", "attempt": 1}]', false, false, 0, false, NULL, '2027-01-02 00:51:16.568025+00', '6d475de7-bcbd-45d8-af4a-94b53637a341', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (53, '01a2d3e1-2b33-757f-9574-8bae41fb0f88', 'notices', NULL, NULL, 0, false, 151, 0, 0, '2027-01-02 00:51:18.967679+00', NULL, NULL, 0, NULL, '2027-01-02 00:51:18.96768+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (54, '01a2d3e1-3218-724f-afaf-47ed69249b24', 'notices', NULL, NULL, 0, false, 109, 0, 0, '2027-01-02 00:51:20.736204+00', NULL, NULL, 0, NULL, '2027-01-02 00:51:20.736204+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (60, '01a2d3e1-3d00-72d8-9c15-1844df342fd7', 'customer-webhooks', NULL, NULL, 1, false, 203, 1, 0, '2027-01-02 00:51:23.526139+00', NULL, NULL, 212837841, 'endpoint a14a603a-fd43-4177-b833-71787f056fd2: the endpoint is disabled.', '2027-01-02 00:51:23.52614+00', NULL, '[{"at": "2027-01-02T00:51:23.697792+00:00", "error": "endpoint a14a603a-fd43-4177-b833-71787f056fd2: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'a14a603a-fd43-4177-b833-71787f056fd2', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (58, '01a2d3e1-38f3-74fe-9766-282fc3044ef4', 'customer-webhooks', NULL, NULL, 0, false, 213, 0, 14, '2027-01-02 00:51:31.222704+00', NULL, NULL, 200758223, 'endpoint ee1e0e09-5491-40c5-9047-04d7d5243ce3: retries exhausted after 1: the server responded 400.', '2027-01-02 00:51:22.490953+00', NULL, '[{"at": "2027-01-02T00:51:22.8612+00:00", "error": "endpoint ee1e0e09-5491-40c5-9047-04d7d5243ce3: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-02T00:51:31.222706+00:00", "redrivenBy": "WebhooksModule"}]', false, false, 0, false, NULL, '2027-01-02 00:51:31.222722+00', 'ee1e0e09-5491-40c5-9047-04d7d5243ce3', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (102, '01a2d3e1-bd81-70c8-9c35-d72a12721350', 'index', NULL, NULL, 0, false, 78, 0, 19, '2027-01-02 00:52:00.26632+00', NULL, NULL, 0, NULL, '2027-01-02 00:52:00.26632+00', NULL, '[{"at": "2027-01-02T00:52:00.266296+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (105, '01a2d3e1-be8f-757a-a8d8-5c030cb725c2', 'history', -4414593770471859024, 16, 0, false, 80, 0, 21, '2027-01-02 00:52:00.708728+00', NULL, NULL, 0, NULL, '2027-01-02 00:52:00.708728+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (107, '01a2d3e1-c03f-7387-8655-0276634c1226', 'history', 8725256272600926676, 20, 0, false, 70, 0, 22, '2027-01-02 00:52:00.904875+00', NULL, NULL, 0, NULL, '2027-01-02 00:52:00.904875+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (110, '01a2d3e1-d230-722f-95b5-386fae8c5c3b', 'unserved', NULL, NULL, 0, false, 66, 0, 0, '2027-01-02 00:52:01.715457+00', NULL, NULL, 0, NULL, '2027-01-02 00:52:01.715457+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery_archive VALUES (3, '01a2d3df-da8b-732f-aacb-f25e0142cdc2', 'memory', 1, '2027-01-02 00:49:53.269918+00', 'delivered', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (7, '01a2d3df-dd31-7022-88dd-36de4d3ff4dd', 'memory', 1, '2027-01-02 00:49:54.118465+00', 'discarded', '[{"at": "2027-01-02T00:49:53.788014+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (29, '01a2d3e0-8097-70ad-9a14-30fbc31778eb', 'audited', 2, '2027-01-02 00:50:40.773298+00', 'delivered', '[{"at": "2027-01-02T00:50:37.833553+00:00", "error": "responded 502", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (47, '01a2d3e1-089e-70ab-a1c7-3feb386ea350', 'customer-webhooks', 1, '2027-01-02 00:51:14.04996+00', 'delivered', '[{"at": "2027-01-02T00:51:11.168277+00:00", "error": "endpoint 6762b333-55ed-43fe-8533-1947d539cf9b: retries exhausted after 1: the server responded 401.", "attempt": 1}, {"at": "2027-01-02T00:51:13.281896+00:00", "redrivenBy": "WebhooksModule"}]');
INSERT INTO public.outbox_delivery_archive VALUES (52, '01a2d3e1-26be-71bb-ab6a-a05d2c9543d6', 'customer-webhooks', 1, '2027-01-02 00:51:20.801333+00', 'delivered', '[{"at": "2027-01-02T00:51:18.011326+00:00", "error": "endpoint 946fc023-bc72-4dd6-a8f9-47c6b15294fc: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-02T00:51:18.666017+00:00", "redrivenBy": "WebhooksModule"}, {"at": "2027-01-02T00:51:19.006157+00:00", "error": "endpoint 946fc023-bc72-4dd6-a8f9-47c6b15294fc: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-02T00:51:20.210399+00:00", "redrivenBy": "WebhooksModule"}]');
INSERT INTO public.outbox_delivery_archive VALUES (94, '01a2d3e1-bc76-709d-92ec-d9c25615b9b3', 'index', -1, '2027-01-02 00:51:56.2119+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (95, '01a2d3e1-bd08-7349-b5ce-4081d3e91f23', 'index', -1, '2027-01-02 00:51:56.319735+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (96, '01a2d3e1-bd4c-721e-9282-ed9adad0a982', 'index', -1, '2027-01-02 00:51:56.387366+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (97, '01a2d3e1-bd81-70c8-9c35-d72a12721350', 'index', -1, '2027-01-02 00:51:56.437816+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (99, '01a2d3e1-bdbf-71d9-984c-1307461269dd', 'counter', -1, '2027-01-02 00:51:56.481572+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (101, '01a2d3e1-bde9-71de-a2d2-7e55cd9fe250', 'history', -1, '2027-01-02 00:51:56.56551+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (92, '01a2d3e1-bd4c-721e-9282-ed9adad0a982', 'index', 1, '2027-01-02 00:52:00.204238+00', 'discarded', '[{"at": "2027-01-02T00:52:00.038247+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (104, '01a2d3e1-be47-76f4-8f46-ef031cc1f3c9', 'counter', -1, '2027-01-02 00:51:56.619523+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (106, '01a2d3e1-be8f-757a-a8d8-5c030cb725c2', 'history', -1, '2027-01-02 00:51:56.690548+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (108, '01a2d3e1-c03f-7387-8655-0276634c1226', 'history', -1, '2027-01-02 00:51:57.122335+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (89, '01a2d3e1-c0b3-771a-ae30-4f3810105aec', 'loyalty', 1, '2027-01-02 00:52:01.064237+00', 'discarded', '[{"at": "2027-01-02T00:51:58.25224+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (109, '01a2d3e1-cf2d-74bd-a971-8069664e35a6', 'loyalty', 0, '2027-01-02 00:52:01.064283+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (128, '01a2d3e2-1a01-72fe-a64d-bbdfa35540c3', 'mirror', -1, '2027-01-02 00:52:20.137107+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-02 00:49:54.086558+00', 'operator', 'discard', 'fixture', '{"aggregateId": "discarded"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (2, '2027-01-02 00:49:54.171374+00', 'operator', 'pause', 'fixture', '{"destination": "other"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (3, '2027-01-02 00:49:57.182317+00', 'operator', 'redrive', 'fixture', '{"aggregateId": "redriven"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (4, '2027-01-02 00:50:14.520108+00', 'operator', 'release', 'fixture', '{"aggregateId": "released"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (5, '2027-01-02 00:50:16.829062+00', 'operator', 'replay', 'fixture', '{"aggregateId": "replayed"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (6, '2027-01-02 00:50:42.663916+00', 'operator', 'erase', 'fixture', '{"events": 1, "inFlight": 1, "scheduled": 0, "undelivered": 1, "aggregateType": "order"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (7, '2027-01-02 00:51:07.400891+00', 'operator', 'pause', 'fixture', '{"destination": "notices"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (8, '2027-01-02 00:51:07.435151+00', 'operator', 'pause', 'fixture', '{"destination": "mails"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (9, '2027-01-02 00:51:13.282128+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["47"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (10, '2027-01-02 00:51:16.576191+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["49"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (11, '2027-01-02 00:51:18.666234+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["52"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (12, '2027-01-02 00:51:20.210645+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["52"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (13, '2027-01-02 00:51:29.874271+00', 'WebhooksModule', 'replay', 'the customer requested a retry', '{"eventIds": ["01a2d3e1-3569-707e-9a13-fa7288223a6c"], "destination": "customer-webhooks"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (14, '2027-01-02 00:51:31.235905+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["58"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (15, '2027-01-02 00:51:58.903314+00', 'operator', 'backfill', 'fixture', '{"types": ["article.published"], "destination": "index", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 4);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (16, '2027-01-02 00:51:59.380941+00', 'operator', 'backfill', 'fixture', '{"types": ["article.liked"], "destination": "counter", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (17, '2027-01-02 00:51:59.736304+00', 'operator', 'backfill', 'fixture', '{"hold": {"until": "2027-01-02T01:51:59.744819+00:00", "aggregateTypes": ["article"]}, "types": ["article.edited"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (18, '2027-01-02 00:52:00.204171+00', 'operator', 'discard', 'fixture', '{"aggregateId": "backfill-discarded"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (19, '2027-01-02 00:52:00.239963+00', 'operator', 'replay', 'fixture', '{"aggregateId": "backfill-replayed", "destination": "index"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (20, '2027-01-02 00:52:00.368556+00', 'operator', 'backfill', 'fixture', '{"types": ["article.liked"], "destination": "counter", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (21, '2027-01-02 00:52:00.554306+00', 'operator', 'backfill', 'fixture', '{"hold": {"until": "2027-01-02T01:52:00.563382+00:00", "aggregateTypes": ["article"]}, "types": ["article.edited"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (22, '2027-01-02 00:52:00.82501+00', 'operator', 'backfill', 'fixture', '{"types": ["article.moved"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z", "allowOutOfOrder": true}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (26, '2027-01-02 00:52:21.979055+00', 'operator', 'replay', 'retention hold', '{"hold": {"until": "2027-01-02T01:52:22.016792+00:00", "aggregateTypes": ["held-by-replay"]}, "aggregateId": "held-by-replay", "destination": "registry"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (24, '2027-01-02 00:52:01.046125+00', 'operator', 'application-cancel', 'fixture', '{"type": "article.rewarded", "dueAt": "2076-12-20T00:52:00.961671+00:00", "eventId": "0311f47c-673e-7a36-8d65-85884926c459", "aggregateId": "retired-scheduled", "destinations": ["loyalty"], "emittedEpoch": 1798851120.961917, "aggregateType": "article"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (23, '2027-01-02 00:52:01.017305+00', 'operator', 'retire', 'fixture', '{"destination": "loyalty"}', 4);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (25, '2027-01-02 00:52:01.796495+00', 'operator', 'pause', 'fixture', '{"destination": "unserved"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (27, '2027-01-02 00:52:22.141358+00', 'operator', 'replay', 'retention hold', '{"aggregateId": "hold-released", "destination": "registry"}', 3);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (28, '2027-01-02 00:52:23.525507+00', 'operator', 'backfill', 'retention hold', '{"hold": {"until": "2027-01-02T01:52:23.539165+00:00", "aggregateTypes": ["held-by-backfill"]}, "types": ["held-by-backfill.changed"], "destination": "mirror"}', 1);
INSERT INTO public.outbox_delivery_relay VALUES (1, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.outbox_destination VALUES ('memory', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 3, '2027-01-02 00:49:54.763378+00', '2027-01-02 00:49:53.752292+00', '2027-01-02 00:49:53.752292+00', 1, NULL, false, NULL, NULL, '2027-01-02 00:50:13.476724+00', false);
INSERT INTO public.outbox_destination VALUES ('other', 1, '2027-01-02 00:49:54.628095+00', 'connection refused', '2027-01-02 00:49:54.17125+00', 'operator', 'fixture', 0, NULL, '2027-01-02 00:49:53.635044+00', '2027-01-02 00:49:53.635044+00', 1, NULL, true, NULL, NULL, '2027-01-02 00:50:13.476724+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 4, '2027-01-02 00:51:22.901801+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:51:55.699741+00', true);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks-fan-out', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 13, '2027-01-02 00:51:27.267419+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:51:55.699741+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks-unsent', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:51:55.699741+00', false);
INSERT INTO public.outbox_destination VALUES ('limited', 0, '2027-01-02 01:50:14.611021+00', NULL, NULL, NULL, NULL, 1, '2027-01-02 00:50:15.647811+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:50:34.330219+00', false);
INSERT INTO public.outbox_destination VALUES ('chained', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 2, '2027-01-02 00:50:15.414661+00', NULL, '2027-01-02 00:50:14.379866+00', 0, NULL, false, NULL, NULL, '2027-01-02 00:50:34.330219+00', false);
INSERT INTO public.outbox_destination VALUES ('down', 1, '2027-01-02 01:33:38.389071+00', 'connection refused', NULL, NULL, NULL, 0, NULL, '2027-01-02 00:50:14.642282+00', '2027-01-02 00:50:14.642282+00', 1, NULL, true, NULL, NULL, '2027-01-02 00:50:34.330219+00', false);
INSERT INTO public.outbox_destination VALUES ('crashing', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:50:34.330219+00', false);
INSERT INTO public.outbox_destination VALUES ('later', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:50:34.330219+00', false);
INSERT INTO public.outbox_destination VALUES ('audited', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 1, '2027-01-02 00:50:41.890304+00', NULL, '2027-01-02 00:50:37.739059+00', 0, NULL, false, NULL, NULL, '2027-01-02 00:51:06.888426+00', false);
INSERT INTO public.outbox_destination VALUES ('provider', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:51:06.888426+00', false);
INSERT INTO public.outbox_destination VALUES ('prices', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:51:06.888426+00', false);
INSERT INTO public.outbox_destination VALUES ('notices', 0, '1970-01-01 00:00:00+00', NULL, '2027-01-02 00:51:07.39859+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:51:55.699741+00', false);
INSERT INTO public.outbox_destination VALUES ('mails', 0, '1970-01-01 00:00:00+00', NULL, '2027-01-02 00:51:07.435023+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:51:55.699741+00', false);
INSERT INTO public.outbox_destination VALUES ('refunds', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:51:55.699741+00', false);
INSERT INTO public.outbox_destination VALUES ('reports', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, '2027-01-02 00:51:26.061151+00', '2027-01-02 00:51:26.061151+00', 1, NULL, false, NULL, NULL, '2027-01-02 00:51:55.699741+00', false);
INSERT INTO public.outbox_destination VALUES ('open', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 1, '2027-01-02 00:51:27.261036+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:51:55.699741+00', false);
INSERT INTO public.outbox_destination VALUES ('welcome', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 1, '2027-01-02 00:51:27.473998+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:51:55.699741+00', false);
INSERT INTO public.outbox_destination VALUES ('loyalty', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:52:01.44469+00', false);
INSERT INTO public.outbox_destination VALUES ('site', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 14, '2027-01-02 00:51:59.532095+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:52:01.44469+00', false);
INSERT INTO public.outbox_destination VALUES ('index', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 2, '2027-01-02 00:52:01.071835+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:52:01.44469+00', false);
INSERT INTO public.outbox_destination VALUES ('history', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 2, '2027-01-02 00:52:01.091808+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:52:01.44469+00', false);
INSERT INTO public.outbox_destination VALUES ('counter', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 1, '2027-01-02 00:52:01.190943+00', NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:52:01.44469+00', false);
INSERT INTO public.outbox_destination VALUES ('unserved', 0, '1970-01-01 00:00:00+00', NULL, '2027-01-02 00:52:01.796278+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-02 00:52:19.431087+00', false);
INSERT INTO public.outbox_destination VALUES ('mirror', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, NULL, false);
INSERT INTO public.outbox_destination VALUES ('registry', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 12, '2027-01-02 00:52:22.824756+00', NULL, NULL, 0, NULL, false, NULL, NULL, NULL, false);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:ec91d8db-5a74-4454-9db2-0689c13d0d1e', 'endpoint', 'ec91d8db-5a74-4454-9db2-0689c13d0d1e', 0, '1970-01-01 00:00:00+00', 'the server responded 500.', '2027-01-02 00:50:39.552635+00', '2027-01-02 00:50:39.552635+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:7c07c2eb-eb9a-436a-90ea-e1ba5e48ef94', 'endpoint', '7c07c2eb-eb9a-436a-90ea-e1ba5e48ef94', 0, '1970-01-01 00:00:00+00', 'the server responded 410.', '2027-01-02 00:50:39.605509+00', '2027-01-02 00:50:39.605509+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:6762b333-55ed-43fe-8533-1947d539cf9b', 'endpoint', '6762b333-55ed-43fe-8533-1947d539cf9b', 0, '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-02 00:51:11.058805+00', 0, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:6d475de7-bcbd-45d8-af4a-94b53637a341', 'endpoint', '6d475de7-bcbd-45d8-af4a-94b53637a341', 0, '1970-01-01 00:00:00+00', 'the server responded 400.', '2027-01-02 00:51:17.026805+00', '2027-01-02 00:51:17.026805+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:946fc023-bc72-4dd6-a8f9-47c6b15294fc', 'endpoint', '946fc023-bc72-4dd6-a8f9-47c6b15294fc', 0, '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-02 00:51:18.991454+00', 0, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:ee1e0e09-5491-40c5-9047-04d7d5243ce3', 'endpoint', 'ee1e0e09-5491-40c5-9047-04d7d5243ce3', 0, '1970-01-01 00:00:00+00', 'the server responded 400.', '2027-01-02 00:51:22.848442+00', '2027-01-02 00:51:22.848442+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:bf36a02d-928b-41d8-aade-24eda0627f81', 'endpoint', 'bf36a02d-928b-41d8-aade-24eda0627f81', 1, '2027-01-02 01:22:06.079336+00', 'the endpoint could not be loaded: none of the "keys" of WebhooksModule opens its secret. Add the key that sealed it, or rotate the secret.', '2027-01-02 00:51:26.419085+00', '2027-01-02 00:51:26.419085+00', 1, -1, true, NULL, NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3df-c291-74ca-9b59-9010131d3360', 'order', 'done-delete', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-delete"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-02 00:49:46.709003+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3df-d048-7607-9e9b-13072eabb120', 'order', 'done-keep', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-keep"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-02 00:49:50.195963+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3df-da8b-732f-aacb-f25e0142cdc2', 'order', 'done-archive', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-archive"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-02 00:49:52.795091+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3df-dd30-77b9-b5fe-ee1a322ec906', 'order', 'retrying', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "retrying"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-02 00:49:53.461145+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3df-dd30-77b9-b5fe-f2ec926fd505', 'order', 'deferred', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "deferred"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-02 00:49:53.461182+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3df-dd30-77b9-b5fe-f60e7c124f10', 'order', 'dead', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "dead"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-02 00:49:53.461189+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3df-dd31-7022-88dd-36de4d3ff4dd', 'order', 'discarded', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "discarded"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-02 00:49:53.461193+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3df-dd31-7022-88dd-38dcd4a4ba46', 'order', 'redriven', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "redriven"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-02 00:49:53.461197+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3df-dd31-7022-88dd-3e2b20570b6a', 'order', 'dead', 'order.step', '{"note": "Größe 😀", "step": 2, "orderId": "dead"}', '{"tenant": "a"}', 1, 2, '{memory}', '2027-01-02 00:49:53.461201+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3df-dd63-76ce-bc0f-d54e21937b29', 'order', 'unreachable', 'order.noted', '{"note": "Größe 😀", "step": 1, "orderId": "unreachable"}', '{"tenant": "a"}', 1, NULL, '{other}', '2027-01-02 00:49:53.50984+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3df-eadd-74ef-8370-9bee1b7b5b4a', 'order', 'leased', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "leased"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-02 00:49:57.012816+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3df-ebd0-72ff-b44d-a82e5d3e4f1c', 'order', 'pending', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "pending"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-02 00:49:57.21746+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3df-ebd1-74db-a76e-4ba56f0a9481', 'order', 'pending', 'order.step', '{"note": "Größe 😀", "step": 2, "orderId": "pending"}', '{"tenant": "a"}', 1, 2, '{memory}', '2027-01-02 00:49:57.217555+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3df-ebd1-74db-a76e-4ee3e4f968d9', 'order', 'paused', 'order.noted', '{"note": "Größe 😀", "step": 1, "orderId": "paused"}', '{"tenant": "a"}', 1, NULL, '{other}', '2027-01-02 00:49:57.217564+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-2bef-74b9-9e2a-e19cd9de9ed3', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-02 00:50:13.677094+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-2c09-77ef-aba1-3ce91ad1dcc5', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 2, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 2, '{chained}', '2027-01-02 00:50:13.677571+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-2c09-77ef-aba1-4104412dff7f', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 3, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 3, '{chained}', '2027-01-02 00:50:13.677589+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-2c7c-711e-966c-211dec75c947', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-02 00:50:13.760815+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-2c7c-711e-966c-26b3dd08b2e9', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 2, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 2, '{chained}', '2027-01-02 00:50:13.760851+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-2c7c-711e-966c-2b0f1d3d89e6', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 3, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 3, '{chained}', '2027-01-02 00:50:13.760857+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-2c95-7238-949e-658eb6d04605', 'order', 'released', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "released"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-02 00:50:13.788428+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-2c95-7238-949e-6bee161b45e5', 'order', 'replayed', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "replayed"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-02 00:50:13.788469+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-2cad-73de-80eb-ee56eed204f9', 'order', 'deduplicated', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "deduplicated"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-02 00:50:13.821463+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-2f83-7429-a453-9a0528d9a29b', 'order', 'limited', 'order.limited', '{"note": "Größe 😀", "step": 1, "orderId": "limited"}', '{"tenant": "a"}', 1, NULL, '{limited}', '2027-01-02 00:50:14.533551+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-2f83-7429-a453-9f1ab8db369f', 'order', 'limited', 'order.limited', '{"note": "Größe 😀", "step": 2, "orderId": "limited"}', '{"tenant": "a"}', 1, NULL, '{limited}', '2027-01-02 00:50:14.533587+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-2f83-7429-a453-a35b62e81217', 'order', 'down', 'order.down', '{"note": "Größe 😀", "step": 1, "orderId": "down"}', '{"tenant": "a"}', 1, NULL, '{down}', '2027-01-02 00:50:14.533593+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-301d-7714-b834-017022aa75a7', 'order', 'suspect', 'order.crashing', '{"note": "Größe 😀", "step": 1, "orderId": "suspect"}', '{"tenant": "a"}', 1, NULL, '{crashing}', '2027-01-02 00:50:14.688563+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-8097-70ad-9a14-30fbc31778eb', 'order', 'recovered', 'order.audited', '{"id": "recovered"}', '{}', 1, 1, '{audited}', '2027-01-02 00:50:35.421365+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-821d-7378-a57c-8e5cf169fd16', 'invoice', 'invoice-rotated', 'invoice.paid', '{"id": "invoice-rotated", "tenant": "rotated"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-02 00:50:35.685827+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-82cf-7708-86db-1b6371cc25fa', 'invoice', 'invoice-disabled', 'invoice.paid', '{"id": "invoice-disabled", "tenant": "disabled"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-02 00:50:35.857465+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-8342-77ee-9456-a7a474466c5f', 'invoice', 'invoice-enabled', 'invoice.paid', '{"id": "invoice-enabled", "tenant": "enabled"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-02 00:50:35.980739+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-83bc-7422-a1f8-13933ad0ec3b', 'invoice', 'invoice-failing', 'invoice.paid', '{"id": "invoice-failing", "tenant": "failing"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-02 00:50:36.094454+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-841d-770c-97fe-ef21b23c224b', 'invoice', 'invoice-gone', 'invoice.paid', '{"id": "invoice-gone", "tenant": "gone"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-02 00:50:36.192401+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-2b33-757f-9574-8bae41fb0f88', 'webhook-endpoint', '946fc023-bc72-4dd6-a8f9-47c6b15294fc', 'webhook.endpoint-failing', '{"url": "http://127.0.0.1:39871/mended", "tenant": "mended", "endpointId": "946fc023-bc72-4dd6-a8f9-47c6b15294fc", "failingSince": "2027-01-01T22:51:18.050Z"}', '{"causation-id": "01a2d3e1-2597-7349-9616-84040257f71b", "correlation-id": "946fc023-bc72-4dd6-a8f9-47c6b15294fc", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2027-01-02 00:51:18.967903+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-8ae4-724d-a70d-5414dae67663', 'invoice', 'invoice-rotated', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-02T00:50:35.685Z\",\"data\":{\"id\":\"invoice-rotated\",\"note\":\"Größe 😀\"}}", "endpointId": "6c02a333-010d-42cf-8e88-c089306f649a", "aggregateId": "invoice-rotated"}', '{"causation-id": "01a2d3e0-821d-7378-a57c-8e5cf169fd16", "correlation-id": "6c02a333-010d-42cf-8e88-c089306f649a", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"53082f941a590fd0561ae8ea0aa2e701\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-02 00:50:37.965112+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-8bc3-713c-8a21-cb3bafa2998b', 'invoice', 'invoice-disabled', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-02T00:50:35.857Z\",\"data\":{\"id\":\"invoice-disabled\",\"note\":\"Größe 😀\"}}", "endpointId": "8aca7ced-3142-43ab-bf95-017fa09d3482", "aggregateId": "invoice-disabled"}', '{"causation-id": "01a2d3e0-82cf-7708-86db-1b6371cc25fa", "correlation-id": "8aca7ced-3142-43ab-bf95-017fa09d3482", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"ccdeeaa1e4ecb617df9879a13f27073d\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-02 00:50:38.167883+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-8bf2-736c-bdfe-bae1c9c8e243', 'invoice', 'invoice-gone', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-02T00:50:36.192Z\",\"data\":{\"id\":\"invoice-gone\",\"note\":\"Größe 😀\"}}", "endpointId": "7c07c2eb-eb9a-436a-90ea-e1ba5e48ef94", "aggregateId": "invoice-gone"}', '{"causation-id": "01a2d3e0-841d-770c-97fe-ef21b23c224b", "correlation-id": "7c07c2eb-eb9a-436a-90ea-e1ba5e48ef94", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"60d1db665f68ddb93eb96ddda0fea0eb\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-02 00:50:38.212646+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-8ca6-74aa-9c63-5ef60b006779', 'invoice', 'invoice-failing', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-02T00:50:36.094Z\",\"data\":{\"id\":\"invoice-failing\",\"note\":\"Größe 😀\"}}", "endpointId": "ec91d8db-5a74-4454-9db2-0689c13d0d1e", "aggregateId": "invoice-failing"}', '{"causation-id": "01a2d3e0-83bc-7422-a1f8-13933ad0ec3b", "correlation-id": "ec91d8db-5a74-4454-9db2-0689c13d0d1e", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"36a380590931c17fcdf484669aa91d94\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-02 00:50:38.412923+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-8cdb-750b-a3fa-df532d1f8ac3', 'invoice', 'invoice-enabled', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-02T00:50:35.980Z\",\"data\":{\"id\":\"invoice-enabled\",\"note\":\"Größe 😀\"}}", "endpointId": "e6f79bc7-86cb-404a-8717-759b95f6edc6", "aggregateId": "invoice-enabled"}', '{"causation-id": "01a2d3e0-8342-77ee-9456-a7a474466c5f", "correlation-id": "e6f79bc7-86cb-404a-8717-759b95f6edc6", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"8cfd069dd329538820eece973954478b\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-02 00:50:38.448834+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-9115-7479-8910-dc5944f732ce', 'webhook-endpoint', '7c07c2eb-eb9a-436a-90ea-e1ba5e48ef94', 'webhook.endpoint-disabled', '{"url": "http://127.0.0.1:35639/gone", "reason": "gone", "tenant": "gone", "endpointId": "7c07c2eb-eb9a-436a-90ea-e1ba5e48ef94"}', '{"causation-id": "01a2d3e0-841d-770c-97fe-ef21b23c224b", "correlation-id": "7c07c2eb-eb9a-436a-90ea-e1ba5e48ef94", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{}', '2027-01-02 00:50:39.558605+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-9d92-72ef-a83d-8780da05c7ae', 'order', 'erased', 'order.audited', '{"id": "erased", "step": 2}', '{}', 1, 2, '{audited}', '2027-01-02 00:50:42.708665+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-9e53-7380-8d0f-1aa1bc2f80e5', 'webhook-endpoint', 'e6f79bc7-86cb-404a-8717-759b95f6edc6', 'webhook.endpoint-changed', '{"change": "enabled", "endpointId": "e6f79bc7-86cb-404a-8717-759b95f6edc6"}', '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-02 00:50:42.905052+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-9e74-7288-93bc-1b5a26707d1e', 'invoice', 'invoice-queued', 'invoice.paid', '{"id": "invoice-queued", "tenant": "rotated"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-02 00:50:42.935867+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-9e9b-776e-b935-4b2dec76bf15', 'item', 'priced', 'item.priced', '{"at": "1970-01-01T00:00:00.000Z", "id": "priced", "cents": 12.5}', '{}', 1, NULL, '{prices}', '2027-01-02 00:50:43.087259+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-a041-74c4-af4e-458f680c317d', 'inbox.provider', 'large-request', 'inbox.provider.paid', '{"id": "large-request", "type": "paid", "source": "HTTP", "headers": {}, "payload": {"id": "large-request", "data": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"}, "version": 1, "stablePath": ["data"], "stableContent": {"contentDigest": "ea9708af3469073b9e8d5b2e27b863d73eae50b47fe0a3585cc5e1231cf158da"}}', '{}', 1, NULL, '{provider}', '2027-01-02 00:50:43.411732+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e0-fec0-7664-a906-5781b1e9124d', 'invoice', 'invoice-logged', 'invoice.paid', '{"id": "invoice-logged", "tenant": "logged"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-02 00:51:07.621022+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-089e-70ab-a1c7-3feb386ea350', 'invoice', 'invoice-logged', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-02T00:51:07.621Z\",\"data\":{\"id\":\"invoice-logged\"}}", "endpointId": "6762b333-55ed-43fe-8533-1947d539cf9b", "aggregateId": "invoice-logged"}', '{"causation-id": "01a2d3e0-fec0-7664-a906-5781b1e9124d", "correlation-id": "6762b333-55ed-43fe-8533-1947d539cf9b", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"621670631ca6274fb0c874a46497da05\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-02 00:51:10.156013+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-192b-71df-87b4-1b3483196274', 'invoice', 'invoice-reported', 'invoice.paid', '{"id": "invoice-reported", "tenant": "reported"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-02 00:51:14.350853+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-1be6-76f6-8fea-761be3c3f3dc', 'invoice', 'invoice-reported', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-02T00:51:14.350Z\",\"data\":{\"id\":\"invoice-reported\"}}", "endpointId": "6d475de7-bcbd-45d8-af4a-94b53637a341", "aggregateId": "invoice-reported"}', '{"causation-id": "01a2d3e1-192b-71df-87b4-1b3483196274", "correlation-id": "6d475de7-bcbd-45d8-af4a-94b53637a341", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"201de8d8d7b0f5601825adbd14b2d94e\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-02 00:51:15.085711+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-2383-755c-a54f-c8df89d9ae5c', 'webhook-endpoint', '6d475de7-bcbd-45d8-af4a-94b53637a341', 'webhook.endpoint-failing', '{"url": "http://127.0.0.1:39871/reported", "tenant": "reported", "endpointId": "6d475de7-bcbd-45d8-af4a-94b53637a341", "failingSince": "2027-01-01T22:51:15.491Z"}', '{"causation-id": "01a2d3e1-192b-71df-87b4-1b3483196274", "correlation-id": "6d475de7-bcbd-45d8-af4a-94b53637a341", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2027-01-02 00:51:17.001492+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-2597-7349-9616-84040257f71b', 'invoice', 'invoice-mended', 'invoice.paid', '{"id": "invoice-mended", "tenant": "mended"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-02 00:51:17.52871+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-26be-71bb-ab6a-a05d2c9543d6', 'invoice', 'invoice-mended', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-02T00:51:17.528Z\",\"data\":{\"id\":\"invoice-mended\"}}", "endpointId": "946fc023-bc72-4dd6-a8f9-47c6b15294fc", "aggregateId": "invoice-mended"}', '{"causation-id": "01a2d3e1-2597-7349-9616-84040257f71b", "correlation-id": "946fc023-bc72-4dd6-a8f9-47c6b15294fc", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"027088b91571515b889624764f165e89\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-02 00:51:17.843762+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-be47-76f4-8f46-ef031cc1f3c9', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-02 00:51:56.619523+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-3218-724f-afaf-47ed69249b24', 'webhook-endpoint', '946fc023-bc72-4dd6-a8f9-47c6b15294fc', 'webhook.endpoint-recovered', '{"url": "http://127.0.0.1:39871/mended", "tenant": "mended", "endpointId": "946fc023-bc72-4dd6-a8f9-47c6b15294fc"}', '{"causation-id": "01a2d3e1-2597-7349-9616-84040257f71b", "correlation-id": "946fc023-bc72-4dd6-a8f9-47c6b15294fc", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2027-01-02 00:51:20.736326+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-33c5-73ac-917d-8c30d81d7acb', 'invoice', 'invoice-resent', 'invoice.paid', '{"id": "invoice-resent", "tenant": "resent"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-02 00:51:21.163987+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-3569-707e-9a13-fa7288223a6c', 'invoice', 'invoice-resent', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-02T00:51:21.163Z\",\"data\":{\"id\":\"invoice-resent\"}}", "endpointId": "b3548065-edbe-4ea8-9529-a34ff03bf8fb", "aggregateId": "invoice-resent"}', '{"causation-id": "01a2d3e1-33c5-73ac-917d-8c30d81d7acb", "correlation-id": "b3548065-edbe-4ea8-9529-a34ff03bf8fb", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"097e48942510ec11d7c97c136c248f0f\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-02 00:51:21.603756+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-372a-7626-a1b8-32c3b4157398', 'invoice', 'invoice-unsubscribed', 'invoice.paid', '{"id": "invoice-unsubscribed", "tenant": "unsubscribed"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-02 00:51:22.069039+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-38f3-74fe-9766-282fc3044ef4', 'invoice', 'invoice-unsubscribed', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-02T00:51:22.069Z\",\"data\":{\"id\":\"invoice-unsubscribed\"}}", "endpointId": "ee1e0e09-5491-40c5-9047-04d7d5243ce3", "aggregateId": "invoice-unsubscribed"}', '{"causation-id": "01a2d3e1-372a-7626-a1b8-32c3b4157398", "correlation-id": "ee1e0e09-5491-40c5-9047-04d7d5243ce3", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"9ad4625f029f88199bc94b9ff0ad4dbd\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-02 00:51:22.491087+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-3b51-75df-8be3-753454611d0f', 'invoice', 'invoice-skipped', 'invoice.paid', '{"id": "invoice-skipped", "tenant": "skipping"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-02 00:51:23.090176+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-3d00-72d8-9c15-1844df342fd7', 'invoice', 'invoice-skipped', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-02T00:51:23.090Z\",\"data\":{\"id\":\"invoice-skipped\"}}", "endpointId": "a14a603a-fd43-4177-b833-71787f056fd2", "aggregateId": "invoice-skipped"}', '{"causation-id": "01a2d3e1-3b51-75df-8be3-753454611d0f", "correlation-id": "a14a603a-fd43-4177-b833-71787f056fd2", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"30a38ac5dd77c3783b536457c6e54b0c\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-02 00:51:23.526266+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-3e2c-719d-b769-f8e5c93bf591', 'invoice', 'invoice-not-skipped', 'invoice.paid', '{"id": "invoice-not-skipped", "tenant": "skipping"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-02 00:51:23.823665+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-3f37-71ea-aa53-5e290cc8a341', 'invoice', 'invoice-not-skipped', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-02T00:51:23.823Z\",\"data\":{\"id\":\"invoice-not-skipped\"}}", "endpointId": "a14a603a-fd43-4177-b833-71787f056fd2", "aggregateId": "invoice-not-skipped"}', '{"causation-id": "01a2d3e1-3e2c-719d-b769-f8e5c93bf591", "correlation-id": "a14a603a-fd43-4177-b833-71787f056fd2", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"d661352aff0dec6edb600efb9c30c1bc\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-02 00:51:24.092562+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-4029-774d-8c0d-fb4b0034db39', 'user', 'cause', 'user.registered', '{"id": "cause"}', '{}', 1, NULL, '{open}', '2027-01-02 00:51:24.331514+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-406c-7700-a559-f5474dfb4929', 'mail', 'untraced', 'mail.requested', '{"id": "untraced"}', '{"causation-id": "foreign", "correlation-id": "foreign", "outbox-sensitive": "[[\"outbox:origin\",\"?\"]]"}', 1, NULL, '{mails}', '2027-01-02 00:51:24.402896+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-4085-72fd-8af3-fb3041870c29', 'report', 'retry-after', 'report.exported', '{"id": "retry-after"}', '{}', 1, NULL, '{reports}', '2027-01-02 00:51:24.42218+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-44f9-740d-bb5e-2cb9e226224b', 'invoice', 'invoice-sealed', 'invoice.paid', '{"id": "invoice-sealed", "tenant": "sealed"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-02 00:51:25.566484+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-46f8-75ca-9201-b5c5dcd4592e', 'invoice', 'invoice-sealed', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-02T00:51:25.566Z\",\"data\":{\"id\":\"invoice-sealed\"}}", "endpointId": "bf36a02d-928b-41d8-aade-24eda0627f81", "aggregateId": "invoice-sealed"}', '{"causation-id": "01a2d3e1-44f9-740d-bb5e-2cb9e226224b", "correlation-id": "bf36a02d-928b-41d8-aade-24eda0627f81", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"c64d2b8cee232be39a080511a26d72a5\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-02 00:51:26.079553+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-470d-7733-b96a-47ec2c1893d0', 'account', 'caused', 'account.opened', '{"id": "caused"}', '{"causation-id": "01a2d3e1-4029-774d-8c0d-fb4b0034db39", "correlation-id": "01a2d3e1-4029-774d-8c0d-fb4b0034db39", "outbox-sensitive": "[[\"outbox:origin\",\"6f5cee0c82f0c4e18f8055d30033933c\"]]"}', 1, NULL, '{welcome}', '2027-01-02 00:51:26.099421+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-4818-763d-baf7-87ab755a6474', 'mail', 'caused-twice', 'mail.requested', '{"id": "caused-twice"}', '{"causation-id": "01a2d3e1-470d-7733-b96a-47ec2c1893d0", "correlation-id": "01a2d3e1-4029-774d-8c0d-fb4b0034db39", "outbox-sensitive": "[[\"outbox:origin\",\"6f5cee0c82f0c4e18f8055d30033933c\",\"ca68d4ee486c5ea82044f83a45848208\"]]"}', 1, NULL, '{mails}', '2027-01-02 00:51:26.363073+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-5c9a-73aa-97cb-af4a68efd048', 'webhook-endpoint', 'a14a603a-fd43-4177-b833-71787f056fd2', 'webhook.endpoint-changed', '{"change": "enabled", "sinceMs": 1798851084092, "perSecond": 100, "endpointId": "a14a603a-fd43-4177-b833-71787f056fd2", "discardSkipped": true}', '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-02 00:51:31.622491+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-5cc6-771d-a1d5-3d94e0fbd31c', 'invoice', 'invoice-early', 'invoice.paid', '{"id": "invoice-early", "tenant": "late"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-02 00:51:31.655232+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-5cfb-75d9-8eb0-804d62928100', 'refund', 'parsed', 'refund.issued', '{"at": "1970-01-01T00:00:00.000Z", "id": "parsed", "cents": 1250}', '{}', 1, NULL, '{refunds}', '2027-01-02 00:51:31.712426+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-bc76-709d-92ec-d9c25615b9b3', 'article', 'backfilled', 'article.published', '{"id": "backfilled", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-02 00:51:56.2119+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-bd08-7349-b5ce-4081d3e91f23', 'article', 'backfill-dead', 'article.published', '{"id": "backfill-dead", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-02 00:51:56.319735+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-bd4c-721e-9282-ed9adad0a982', 'article', 'backfill-discarded', 'article.published', '{"id": "backfill-discarded", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-02 00:51:56.387366+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-bd81-70c8-9c35-d72a12721350', 'article', 'backfill-replayed', 'article.published', '{"id": "backfill-replayed", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-02 00:51:56.437816+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-bdbf-71d9-984c-1307461269dd', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-02 00:51:56.481572+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-bde9-71de-a2d2-7e55cd9fe250', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, 1, '{site}', '2027-01-02 00:51:56.56551+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-be8f-757a-a8d8-5c030cb725c2', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, 2, '{site}', '2027-01-02 00:51:56.690548+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-bee0-76e6-b13e-94c1eb50c484', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 3}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-02 00:51:56.789211+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-bf55-773b-8dda-8d0e4add032c', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 3}', '{"tenant": "a"}', 1, 3, '{site}', '2027-01-02 00:51:56.898314+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-bfbe-7729-83d9-21c560baf2cc', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 4}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-02 00:51:57.005346+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-bfe9-740d-8bb7-4dea86cb6a44', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 4}', '{"tenant": "a"}', 1, 4, '{site}', '2027-01-02 00:51:57.064016+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-c03f-7387-8655-0276634c1226', 'article', 'overtaken', 'article.moved', '{"id": "overtaken", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, 1, '{site}', '2027-01-02 00:51:57.122335+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-c064-73bb-8ae4-09f54418304f', 'article', 'overtaken', 'article.moved', '{"id": "overtaken", "to": ["site", "history"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, 2, '{site,history}', '2027-01-02 00:51:57.180959+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-c0b3-771a-ae30-4f3810105aec', 'article', 'retired-dead', 'article.rewarded', '{"id": "retired-dead", "to": ["loyalty"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{loyalty}', '2027-01-02 00:51:57.237327+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-cf2d-74bd-a971-8069664e35a6', 'article', 'retired-pending', 'article.rewarded', '{"id": "retired-pending", "to": ["loyalty"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{loyalty}', '2027-01-02 00:52:00.943626+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e1-d230-722f-95b5-386fae8c5c3b', 'article', 'unserved', 'article.rewarded', '{"id": "unserved", "to": ["unserved"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{unserved}', '2027-01-02 00:52:01.715699+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e2-1948-77fb-bd0a-8f293c66465f', 'held-by-replay', 'held-by-replay', 'held-by-replay.changed', '{"id": "held-by-replay"}', '{}', 1, 1, '{registry}', '2027-01-02 00:52:20.030755+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e2-195d-74cc-9aba-f9a68da04322', 'held-by-replay', 'held-by-replay', 'held-by-replay.changed', '{"id": "held-by-replay"}', '{}', 1, 2, '{registry}', '2027-01-02 00:52:20.031127+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e2-195d-74cc-9aba-fe66bb58c6d6', 'held-by-replay', 'held-by-replay', 'held-by-replay.changed', '{"id": "held-by-replay"}', '{}', 1, 3, '{registry}', '2027-01-02 00:52:20.031136+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e2-1a01-72fe-a64d-bbdfa35540c3', 'held-by-backfill', 'held-by-backfill', 'held-by-backfill.changed', '{"id": "held-by-backfill"}', '{}', 1, 1, '{registry}', '2027-01-02 00:52:20.137107+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e2-1a01-72fe-a64d-bfe947bbc397', 'held-by-backfill', 'held-by-backfill', 'held-by-backfill.changed', '{"id": "held-by-backfill"}', '{}', 1, 2, '{registry}', '2027-01-02 00:52:20.137151+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e2-1a01-72fe-a64d-c2ade8deb3b7', 'held-by-backfill', 'held-by-backfill', 'held-by-backfill.changed', '{"id": "held-by-backfill"}', '{}', 1, 3, '{registry}', '2027-01-02 00:52:20.137158+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e2-1a5d-73af-adaa-4a6b19174475', 'hold-released', 'hold-released', 'hold-released.changed', '{"id": "hold-released"}', '{}', 1, 1, '{registry}', '2027-01-02 00:52:20.206114+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e2-1a5d-73af-adaa-4dfcd84fc9b3', 'hold-released', 'hold-released', 'hold-released.changed', '{"id": "hold-released"}', '{}', 1, 2, '{registry}', '2027-01-02 00:52:20.206153+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2d3e2-1a69-733d-9624-569bfd4e87b0', 'hold-released', 'hold-released', 'hold-released.changed', '{"id": "hold-released"}', '{}', 1, 3, '{registry}', '2027-01-02 00:52:20.20616+00', NULL);
INSERT INTO public.outbox_event_dedupe VALUES ('\x47a4d1d93c5ec99ee0f90a4ecdb59925c265e6795fcdb2e4528dd2a9117789d0', '{01a2d3e0-2cad-73de-80eb-ee56eed204f9}', '2076-12-20 00:50:13.820585+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x62ff558dfbea0fcbc15d4df50cf8683d7e78a339152b99c9ed6122171cc35367', '{0311f47a-d0a7-761f-8c43-b403a11ab055}', '2076-12-20 00:50:16.87449+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x2f20325fcc10f09c6331e79336ac787668e56649a2bc16c7f75a976bd3139abf', '{}', '2027-01-03 00:50:42.745633+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x9872b838dee67a47a97d756de07482533f469ea2dd1941757df814cfccf0cd76', '{}', '2027-01-03 00:50:42.745633+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xe0d23f1cdc491b1bf93bec9ef8f79a6ff478420622fd3c59e04d576ac4b1d6d8', '{01a2d3e0-a041-74c4-af4e-458f680c317d}', '2027-02-01 00:50:43.410829+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x39669624c39e97ab8d9388a09f177fe793d4f407a98bfb602b48a5ee2653d003', '{}', '2027-01-03 00:51:31.563057+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xf92c25c897a08332c13a481c42b64ae4a19beaa38c9ab316bb74a7e0e3c24ac2', '{}', '2027-01-03 00:51:31.563057+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2d3e0-3898-7184-9ba4-ab28ef59537e', '2020-01-01 00:00:00+00', 1, NULL, NULL, 'order', 'overdue', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "overdue"}', 52, '{"tenant": "a"}', 1, 509298847813569136, '{later}', '2027-01-02 00:50:16.860259+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311f47a-d0a0-75ce-9274-e658faa64524', '2076-12-20 00:50:16.867191+00', 2, NULL, NULL, 'order', 'future', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "future"}', 51, '{"tenant": "a"}', 1, -2944262585316666550, '{later}', '2027-01-02 00:50:16.867491+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311f47a-d0a1-7361-a681-22926c231b6d', '2076-12-20 00:50:16.867191+00', 3, NULL, NULL, 'order', 'future', 'order.later', '{"note": "Größe 😀", "step": 2, "orderId": "future"}', 51, '{"tenant": "a"}', 1, -2944262585316666550, '{later}', '2027-01-02 00:50:16.867556+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311f47a-d0a7-761f-8c43-b403a11ab055', '2076-12-20 00:50:16.87449+00', 4, 'payment:1', '\x62ff558dfbea0fcbc15d4df50cf8683d7e78a339152b99c9ed6122171cc35367', 'order', 'cancelable', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "cancelable"}', 55, '{"tenant": "a"}', 1, -976202682046022780, '{later}', '2027-01-02 00:50:16.874921+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2d3e3-5d7f-75bd-9dcc-24e808cc3ee4', '2027-01-02 00:53:42.914122+00', 5, 'webhook endpoint e6f79bc7-86cb-404a-8717-759b95f6edc6 enabled', NULL, 'webhook-endpoint', 'e6f79bc7-86cb-404a-8717-759b95f6edc6', 'webhook.endpoint-changed', '{"change": "enabled", "endpointId": "e6f79bc7-86cb-404a-8717-759b95f6edc6"}', 72, '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-02 00:50:42.914392+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2d3e4-1bca-7234-bfe5-e3334c5cb3f8', '2027-01-02 00:54:31.63629+00', 6, 'webhook endpoint a14a603a-fd43-4177-b833-71787f056fd2 enabled', NULL, 'webhook-endpoint', 'a14a603a-fd43-4177-b833-71787f056fd2', 'webhook.endpoint-changed', '{"change": "enabled", "sinceMs": 1798851084092, "perSecond": 100, "endpointId": "a14a603a-fd43-4177-b833-71787f056fd2", "discardSkipped": true}', 134, '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-02 00:51:31.636517+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('0311f47c-674b-71b1-af7f-db4b0ece79f0', '2076-12-20 00:52:00.973005+00', 8, NULL, NULL, 'article', 'retired-shared', 'article.rewarded', '{"id": "retired-shared", "to": ["site", "loyalty"], "note": "Größe 😀", "step": 1}', 78, '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-02 00:52:00.973173+00');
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
INSERT INTO public.outbox_lane VALUES ('memory', 0, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 1, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 2, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 3, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 4, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 5, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 6, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 7, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 8, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 9, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 10, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 11, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 12, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 13, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 14, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 15, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 16, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 17, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 18, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 19, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 20, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 21, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 22, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 23, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 24, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 25, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 26, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 27, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 28, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 29, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 30, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 31, 'shared', '2027-01-02 00:50:47.215055+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('chained', 0, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 1, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 2, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 3, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 4, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 5, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 6, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 7, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 8, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 9, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 10, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 11, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 12, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 13, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 14, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 15, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 16, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 17, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 18, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 19, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 20, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 21, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 22, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 23, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 24, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 25, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 26, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 27, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 28, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 29, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 30, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 31, 'shared', '2027-01-02 00:51:14.279333+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('audited', 0, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 1, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 2, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 3, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 4, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 5, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 6, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 7, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 8, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 9, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 10, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 11, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 12, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 13, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 14, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 15, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 16, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 17, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 18, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 19, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 20, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 21, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 22, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 23, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 24, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('audited', 25, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 26, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 27, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 28, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 29, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 30, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 31, 'shared', '2027-01-02 00:51:37.536114+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('site', 0, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 1, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 2, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 3, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 4, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 5, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 6, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 7, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 8, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 9, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 10, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 11, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 12, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 13, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 14, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 15, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 16, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 17, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 18, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 19, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 20, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 21, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 22, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 23, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 24, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 25, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 26, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 27, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 28, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 29, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 30, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 31, 'shared', '2027-01-02 00:52:58.242104+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 0, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 1, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 2, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 3, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 4, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 5, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 6, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 7, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 8, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 9, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 10, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 11, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 12, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 13, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 14, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 15, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 16, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('history', 17, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 18, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 19, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 20, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 21, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 22, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 23, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 24, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 25, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 26, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 27, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 28, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 29, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 30, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 31, 'shared', '2027-01-02 00:52:58.281143+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('registry', 0, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 1, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 2, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 3, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 4, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 5, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 6, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 7, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 8, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 9, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 10, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 11, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 12, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 13, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 14, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 15, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 16, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 17, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 18, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 19, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 20, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 21, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 22, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 23, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 24, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 25, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 26, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 27, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 28, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 29, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 30, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 31, 'shared', '2027-01-02 00:53:21.089014+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 0, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 1, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 2, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 3, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 4, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 5, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 6, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 7, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 8, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 9, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 10, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 11, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 12, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 13, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 14, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 15, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 16, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 17, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 18, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 19, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 20, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 21, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 22, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 23, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 24, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 25, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 26, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 27, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 28, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 29, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 30, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 31, 'shared', '2027-01-02 00:53:23.917973+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_schema_version VALUES ('inbox', 3, 1, '2027-01-02 00:49:44.411227+00');
INSERT INTO public.outbox_schema_version VALUES ('outbox', 7, 1, '2027-01-02 00:49:46.223545+00');
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d3e0-8ae4-724d-a70d-5414dae67663', '"public"."outbox_event"', '[{"atMs": 1798851038825, "status": 204, "durationMs": 395}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d3e0-8bf2-736c-bdfe-bae1c9c8e243', '"public"."outbox_event"', '[{"atMs": 1798851038826, "number": 1, "reason": "status", "status": 410, "durationMs": 477}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d3e0-8ca6-74aa-9c63-5ef60b006779', '"public"."outbox_event"', '[{"atMs": 1798851038855, "number": 1, "reason": "status", "status": 500, "durationMs": 583}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d3e1-089e-70ab-a1c7-3feb386ea350', '"public"."outbox_event"', '[{"atMs": 1798851070671, "number": 1, "reason": "status", "status": 401, "response": "Größe 😀 [masked]", "durationMs": 275}, {"atMs": 1798851073908, "status": 204, "durationMs": 71}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d3e1-1be6-76f6-8fea-761be3c3f3dc', '"public"."outbox_event"', '[{"atMs": 1798851075216, "number": 1, "reason": "status", "status": 400, "durationMs": 38}, {"atMs": 1798851076844, "number": 1, "reason": "status", "status": 400, "durationMs": 48}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d3e1-26be-71bb-ab6a-a05d2c9543d6', '"public"."outbox_event"', '[{"atMs": 1798851077957, "number": 1, "reason": "status", "status": 400, "durationMs": 15}, {"atMs": 1798851078856, "number": 1, "reason": "status", "status": 400, "durationMs": 43}, {"atMs": 1798851080642, "status": 204, "durationMs": 49}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d3e1-3569-707e-9a13-fa7288223a6c', '"public"."outbox_event"', '[{"atMs": 1798851081853, "status": 204, "durationMs": 3}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d3e1-46f8-75ca-9201-b5c5dcd4592e', '"public"."outbox_event"', '[{"atMs": 1798851086412, "reason": "sender"}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2d3e1-38f3-74fe-9766-282fc3044ef4', '"public"."outbox_event"', '[{"atMs": 1798851082796, "number": 1, "reason": "status", "status": 400, "durationMs": 32}]', true);
INSERT INTO public.outbox_webhook_endpoint VALUES ('6c02a333-010d-42cf-8e88-c089306f649a', 'rotated', 'http://127.0.0.1:35639/rotated', '{invoice.paid}', '[{"sealed": "4JDoC3EBj2UMI2OG.wJhEcRQR/yyl5oJreDPyWcwdQfTFPTG2x2bFY9REnky0ztBb6ztcgOQfu8iuJMJI32k=.VWKiNhMBtXv+1SI8K7jijw=="}, {"sealed": "F8eHckQgQ47wJOke.AFEHWYx8cdgEWCZNoyvZbcc6LnKUvwXZOJKlrP0Uzt/ogx4UPDo0/2tM/wNkjJV5D4A=.IAogfPDgzXuSuC5cG5YCKA==", "expiresAtMs": 3375651036256}]', '2027-01-02 00:50:35.584557+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-02 00:50:35.584205+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('8aca7ced-3142-43ab-bf95-017fa09d3482', 'disabled', 'http://127.0.0.1:35639/disabled', NULL, '[{"sealed": "+7QT8XkpXP4ik0Vl.ZfDfkqA7HItxO77qEwarg+fzP9zlKgQ0JEIto1PgIQpz5iAzSDwZCtvPErl1MkZrT1Y=.+FdI0JT8VlsN76nzclFpNw=="}]', '2027-01-02 00:50:35.807874+00', NULL, NULL, '2027-01-02 00:50:36.315016+00', 'manual', NULL, NULL, '2027-01-02 00:50:35.807676+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('7c07c2eb-eb9a-436a-90ea-e1ba5e48ef94', 'gone', 'http://127.0.0.1:35639/gone', NULL, '[{"sealed": "NQtGnwRxvxs3YVvU.SyPBvBwHGGha+nm5GJwt+SUwS5aYBz4Hfo6/6gp7q7zd6wgO+yLxK0NaXx/ZkXLnOw4=.CrHFkgnAg0jvvsUgfEv81Q=="}]', '2027-01-02 00:50:36.166384+00', NULL, NULL, '2027-01-02 00:50:39.424194+00', 'gone', NULL, NULL, '2027-01-02 00:50:36.166158+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('ec91d8db-5a74-4454-9db2-0689c13d0d1e', 'failing', 'http://127.0.0.1:35639/failing', NULL, '[{"sealed": "1+k3hEq9nlwxsvGp.ANXLSArEXeIomPVOjjhFgJyNxkC8TCuATYvsj0tttEPWi05IntBDtQCeWuOaHwTs+08=.Nh82FU2CWX/HniOuQhDGDg=="}]', '2027-01-02 00:50:36.004829+00', '2027-01-02 00:50:39.463536+00', '2027-01-02 00:50:39.463536+00', NULL, NULL, NULL, NULL, '2027-01-02 00:50:36.004639+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('e6f79bc7-86cb-404a-8717-759b95f6edc6', 'enabled', 'http://127.0.0.1:35639/enabled', NULL, '[{"sealed": "ApTlgCs4tfe1lbRd.4HBnLNnoGnRhWcy9LPsu9kyFejs/kwhqpw7vowOZ2DfZ4M+xK44ieq4Ios/HZJT2QT0=.yHUzYBVI+htmabbsZmBocA=="}]', '2027-01-02 00:50:35.897419+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-02 00:50:35.897205+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('6762b333-55ed-43fe-8533-1947d539cf9b', 'logged', 'http://127.0.0.1:39871/logged', NULL, '[{"sealed": "qLI4jZqo5ZVmomU4.87qzfESp30CT0mKgPbFYVyXyCiGbZPylFL/DmUSEIPKDp0XDwv2cmaLYsblUrHmF+rc=.sw3YwXRaI2QtWn+Y2vg5ZA=="}]', '2027-01-02 00:51:07.555573+00', NULL, '2027-01-02 00:51:11.00922+00', NULL, NULL, 'Größe 😀', '{"names": ["x-api-key"], "sealed": "yzHxn0fb3Wz4xDp+.polYUj1aZ+PEWmL+sIojsq4EI4jNTUzfz9s64supbcqasX0=.pRGzLha7A0JgtWl6Z6sR/g=="}', '2027-01-02 00:51:07.555326+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('6d475de7-bcbd-45d8-af4a-94b53637a341', 'reported', 'http://127.0.0.1:39871/reported', NULL, '[{"sealed": "3PT4tTQtBtZ2R5DB.t8fxuO9cFxKsvdnpBW5Gdw6e57njGK5wVAoGIp9aVyog1u4/eUddFrTQZZPxacG045I=.oYNy2XQ+9/vfC7VH/Slc0A=="}]', '2027-01-02 00:51:14.264985+00', '2027-01-01 22:51:15.491446+00', '2027-01-02 00:51:16.898874+00', NULL, NULL, NULL, NULL, '2027-01-02 00:51:14.264781+00', '2027-01-02 00:51:16.953229+00');
INSERT INTO public.outbox_webhook_endpoint VALUES ('946fc023-bc72-4dd6-a8f9-47c6b15294fc', 'mended', 'http://127.0.0.1:39871/mended', NULL, '[{"sealed": "DMYKcIP0/CLPcqb7.R3cwhP/hXxCb1UW6OhCA5tng9n3arik+mRtBeiTkqCPyvLG3MRalJ/0JjLQnat/xjj8=.3Q65IBKSpYjOoJlSgIl3ww=="}]', '2027-01-02 00:51:17.496913+00', NULL, '2027-01-02 00:51:18.915055+00', NULL, NULL, NULL, NULL, '2027-01-02 00:51:17.496776+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('b3548065-edbe-4ea8-9529-a34ff03bf8fb', 'resent', 'http://127.0.0.1:39871/resent', NULL, '[{"sealed": "9vql+cdyWRd547+b.H1Phizhmf9IWVWtF/pAjtfsXxXQ9grV7W3BI7NzEKL3/WGCW523q2GIColhPTCRTQEY=.+Ps5GIhymE4t36g+s/dXgg=="}]', '2027-01-02 00:51:21.096422+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-02 00:51:21.096186+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('ee1e0e09-5491-40c5-9047-04d7d5243ce3', 'unsubscribed', 'http://127.0.0.1:39871/unsubscribed', '{invoice.voided}', '[{"sealed": "sGJZG0ctOGPM8tEI.V/yDSoACzlHyRIAZBHI7q4ly9iKHXFcyz6rCwpkmG+RYdKC4ESsX24twuE9xDHe1mVs=.2W7lhfZXLbB6DgiGW6pZNg=="}]', '2027-01-02 00:51:21.967265+00', '2027-01-02 00:51:22.829103+00', '2027-01-02 00:51:22.829103+00', NULL, NULL, NULL, NULL, '2027-01-02 00:51:21.967032+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('bf36a02d-928b-41d8-aade-24eda0627f81', 'sealed', 'http://127.0.0.1:39871/sealed', NULL, '[{"sealed": "fFH6engmfkOS7MNd.ubTae5SXz2n/0yCQOs9tjqhmfpT35DTHOEnMdrQ45DxABCsT8FjtBJt6Phk00ki5TvQ=.nmcmO1iQ29t0TkXXIzffYg=="}]', '2027-01-02 00:51:25.549912+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-02 00:51:25.549737+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('a14a603a-fd43-4177-b833-71787f056fd2', 'skipping', 'http://127.0.0.1:39871/skipping', NULL, '[{"sealed": "cUOVLIURk4nakACW.Ejdt1JCGOZJk4RBVCjjr32TJMAvSF7I7lnRQ6vlLOWdcewVU+96BS2r6VYBgZ7z9en4=.CrQ8ljnt5q4m+XoO17DvjQ=="}]', '2027-01-02 00:51:22.999405+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-02 00:51:22.999194+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('42bd78e2-6eb7-4d02-b104-87e8bc664afb', 'late', 'http://127.0.0.1:39871/late', NULL, '[{"sealed": "UwdMPRlkoHXCk0iz.F7n/8hd2DgkuF0WCLpXhCXhIyXjQ3Ec83DIJfDWZtd5c/KKfZKV7D4JIuPtsragPC7Q=.m8VTGVvbUiZRNH5CHAM2nw=="}]', '2027-01-02 00:51:31.675674+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-02 00:51:31.675531+00', NULL);
INSERT INTO public.processed_events VALUES ('shipping', 'processed', 'order.placed', '\xdd72bda3798c8bfe267a8df79bef035e7988b960303ff6131f417d74bc9c6bbf', '42', '2027-01-02 00:49:54.202367+00', NULL);
INSERT INTO public.processed_events VALUES ('billing', 'fifth', 'order.step', '\xc65546df09dafe5a239d43e0fd403b54fcae46746ff818f72f73dc5c9f3ffe95', NULL, '2027-01-02 00:50:16.885116+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d3e0-821d-7378-a57c-8e5cf169fd16', 'invoice.paid', '\x69b38f4d33cb1d221f29d5212ec6dac884b8fd46eb0ee5c12cbe34a107fa5023', NULL, '2027-01-02 00:50:37.776677+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d3e0-82cf-7708-86db-1b6371cc25fa', 'invoice.paid', '\xfe8cafe999b59dcebe6e555fe61917db95de51325f959a1677234f7db43cc87f', NULL, '2027-01-02 00:50:37.916161+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d3e0-841d-770c-97fe-ef21b23c224b', 'invoice.paid', '\xe2efd696edfcec2dec718d70f373e1520a5c017102d7dbaa3830b78599cf1cbd', NULL, '2027-01-02 00:50:38.133903+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d3e0-83bc-7422-a1f8-13933ad0ec3b', 'invoice.paid', '\x9eacafff3c4cce56315c4423d26e245bdf74b3b5479f37cd69b82d5cf7f636d7', NULL, '2027-01-02 00:50:38.335719+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d3e0-8342-77ee-9456-a7a474466c5f', 'invoice.paid', '\xfea0a0a4b291fbb89b1db9922ef4babc685a2599b04d09ed6a880159357dd47f', NULL, '2027-01-02 00:50:38.360374+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d3e0-fec0-7664-a906-5781b1e9124d', 'invoice.paid', '\x0756546c0727cdb04e2facfa5b9042a8b187b5bfe8ef0ccb0b97c35f6482321a', NULL, '2027-01-02 00:51:09.91754+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d3e1-192b-71df-87b4-1b3483196274', 'invoice.paid', '\x9e7429d08a0d70d117d4bdb0a976d9611ae9afc54af4d484d3813fb77d2c129e', NULL, '2027-01-02 00:51:14.887667+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d3e1-2597-7349-9616-84040257f71b', 'invoice.paid', '\x7a0c09feb08177e1e4a34954c91051e37dc9e255236b59b0c519fe2f5e7b7d55', NULL, '2027-01-02 00:51:17.79884+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d3e1-33c5-73ac-917d-8c30d81d7acb', 'invoice.paid', '\xc974edf3258e082eb52d1625561e7602160736ad7907938397bfe798df03a228', NULL, '2027-01-02 00:51:21.507595+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d3e1-372a-7626-a1b8-32c3b4157398', 'invoice.paid', '\xc87617fb9ec90dc52f96442f0a230ba4bb7517f495d7e6c929f53355fef87e5a', NULL, '2027-01-02 00:51:22.422361+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d3e1-3b51-75df-8be3-753454611d0f', 'invoice.paid', '\xcae0c2eed1ca86822855dc363655c2e8dc6509e1cc1b9ad8b1b23d7006a6b1fd', NULL, '2027-01-02 00:51:23.421743+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d3e1-3e2c-719d-b769-f8e5c93bf591', 'invoice.paid', '\xf32dafd260563413fab7a17b1343e4e9fef8e7b920b5ebfd7eba11daab1edf01', NULL, '2027-01-02 00:51:24.059942+00', NULL);
INSERT INTO public.processed_events VALUES ('import', 'foreign', 'user.imported', '\x450e62f7c74f787dab6240759c2d183b563326a662c9b7845fd085f40de84607', NULL, '2027-01-02 00:51:24.36907+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2d3e1-44f9-740d-bb5e-2cb9e226224b', 'invoice.paid', '\x2c208a407d10970cb60eb965d1fb7cb8a0caf91e483bf00821090acb58ec7727', NULL, '2027-01-02 00:51:25.865838+00', NULL);
INSERT INTO public.processed_events VALUES ('open', '01a2d3e1-4029-774d-8c0d-fb4b0034db39', 'user.registered', '\x4446dfaa755814dde82c5ce61c8a22132dc26bcf1c1c1138ecb43635d12de01c', NULL, '2027-01-02 00:51:26.01827+00', NULL);
INSERT INTO public.processed_events VALUES ('welcome', '01a2d3e1-470d-7733-b96a-47ec2c1893d0', 'account.opened', '\xe400d9e525550e792d97a99498b25a0e4db268d4b003512a7021cd1151e2582e', NULL, '2027-01-02 00:51:26.335615+00', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (1, 'shipping', 'failing', 'order.placed', 1, 'the handler failed', '2027-01-02 00:49:56.856988+00', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (2, 'shipping', 'parked', 'order.placed', 1, 'the handler failed', '2027-01-02 00:49:56.91716+00', '2027-01-02 00:49:56.91716+00', 'a queue', '', '{}', '\x7b227370656376657273696f6e223a22312e30222c226964223a227061726b6564222c22736f75726365223a222f6f222c2274797065223a226f726465722e706c61636564222c2264617461223a7b226f726465724964223a2230313938633064652d303030302d373030302d383030302d303030303030303030303031222c22616d6f756e7443656e7473223a3130307d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (3, 'billing', 'deferred', 'order.placed', 0, 'the handler failed', '2027-01-02 00:50:17.255567+00', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (5, 'billing', 'binary', 'order.placed', 1, 'the handler failed', '2027-01-02 00:50:17.27332+00', '2027-01-02 00:50:17.27332+00', 'a queue', 'application/octet-stream', '{"tenant": "Größe"}', '\x00ff', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (6, 'partner', 'uncommitted', 'signed', 1, 'TransactionNotCommittedError [OUTBOX_TRANSACTION_NOT_COMMITTED]: event uncommitted was acknowledged and then rolled back. Redrive it, or send it again. Exclude the route from that middleware, and use "aroundHandler" for its settings.: caused by Error: rolled back', '2027-01-02 00:51:28.11563+00', '2027-01-02 00:51:28.11563+00', 'HTTP route Partner.receive', 'application/json', '{}', '\x7b226576656e74223a7b226964223a22756e636f6d6d6974746564222c22736f75726365223a2248545450222c2274797065223a227369676e6564222c227061796c6f6164223a7b226964223a22756e636f6d6d6974746564222c226e6f7465223a224772c3b6c39f6520f09f9880227d2c2268656164657273223a7b7d2c2276657273696f6e223a317d2c2273657474696e6773223a7b226170702e74656e616e74223a226e6f727468227d7d', NULL);
INSERT INTO public.processed_events_operation OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-02 00:50:17.269459+00', 'operator', 'inbox-discard', 'fixture', '{"consumers": ["billing"], "messageIds": ["discarded"]}', 1);
INSERT INTO public.processed_events_sequence VALUES ('billing', '\xc1646a4dbd4088dd68f49aae5ac4be9797d992e01f69e7fa2b0b6ee7a9e55932', '5');
INSERT INTO public.processed_events_sequence VALUES ('billing', '\xfc3574b9e2be0254507474283fb79426fb3ba4a5403429a1c8a167aaaee5123e', '{"sequence":"5"}');
SELECT pg_catalog.setval('public.outbox_delivery_id_seq', 128, true);
SELECT pg_catalog.setval('public.outbox_delivery_operation_id_seq', 28, true);
SELECT pg_catalog.setval('public.outbox_delivery_relay_mode', 1, false);
SELECT pg_catalog.setval('public.outbox_delivery_token', 259, true);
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
