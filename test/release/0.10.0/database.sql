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
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (9, '01a2e420-815a-774c-bd03-632eb03380ab', 'memory', 3531214584680711034, 26, 0, false, 49, 0, 0, '2027-01-05 04:34:25.244119+00', NULL, NULL, 18260717, NULL, '2027-01-05 04:34:25.244119+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (6, '01a2e420-815a-774c-bd03-55b82679a9bb', 'memory', 3531214584680711034, 26, 1, true, 49, 1, 0, '2027-01-05 04:34:25.244109+00', NULL, NULL, 18260717, 'responded 422', '2027-01-05 04:34:25.244109+00', NULL, '[{"at": "2027-01-05T04:34:25.259361+00:00", "error": "responded 422", "attempt": 1}]', false, true, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (2, '01a2e420-80a7-72a9-abc4-5ae8f8d5549f', 'memory', 3198945319346908254, 30, 2, false, 54, 1, 0, '2027-01-05 04:34:25.065615+00', NULL, NULL, 8118041, NULL, '2027-01-05 04:34:25.065615+00', '2027-01-05 04:34:25.10516+00', NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (11, '01a2e420-81bc-7464-8805-01f250a92477', 'memory', 4794054482570354649, 25, 0, false, 51, 1, 0, '2027-01-05 04:34:25.34191+00', 'fixture', '2027-01-05 04:34:55.345168+00', 21554607, NULL, '2027-01-05 04:34:25.34191+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (8, '01a2e420-815a-774c-bd03-5fd386dd6ebd', 'memory', 3138784988434991054, 14, 0, true, 53, 0, 3, '2027-01-05 04:34:25.347973+00', NULL, NULL, 18260717, 'responded 422', '2027-01-05 04:34:25.244116+00', NULL, '[{"at": "2027-01-05T04:34:25.259432+00:00", "error": "responded 422", "attempt": 1}, {"at": "2027-01-05T04:34:25.347974+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, '2027-01-05 04:34:25.347982+00', NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (12, '01a2e420-81c5-7759-926a-cbfabcd9c69a', 'memory', -2646137609640480637, 3, 0, false, 52, 0, 0, '2027-01-05 04:34:25.351668+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:25.351668+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (13, '01a2e420-81c5-7759-926a-cf5b8e8b5a15', 'memory', -2646137609640480637, 3, 0, false, 52, 0, 0, '2027-01-05 04:34:25.351739+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:25.351739+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (14, '01a2e420-81c5-7759-926a-d0ef1d92d6f3', 'other', NULL, NULL, 0, false, 51, 0, 0, '2027-01-05 04:34:25.351745+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:25.351745+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (10, '01a2e420-815d-73c3-be5c-827e0b3da3df', 'other', NULL, NULL, 0, false, 56, 0, 0, '2027-01-05 04:34:26.070002+00', NULL, NULL, 17641868, 'destination unreachable: connection refused', '2027-01-05 04:34:25.246413+00', NULL, NULL, false, false, 0, false, '2027-01-05 04:34:25.256722+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (4, '01a2e420-815a-774c-bd03-4e8802b4eb23', 'memory', -8585345737115112284, 4, 0, true, 53, 1, 0, '2027-01-05 05:08:35.495281+00', NULL, NULL, 18260717, 'responded 500', '2027-01-05 04:34:25.244058+00', NULL, '[{"at": "2027-01-05T04:34:25.259151+00:00", "error": "responded 500", "attempt": 1}]', false, false, 0, false, '2027-01-05 04:34:25.258346+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (5, '01a2e420-815a-774c-bd03-523b10227a89', 'memory', 6039738314966916317, 29, 0, true, 53, 0, 0, '2027-01-05 05:34:25.259333+00', NULL, NULL, 18260717, 'deferred: not yet', '2027-01-05 04:34:25.244104+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (16, '01a2e420-843e-740e-bd32-e767548c28f2', 'chained', 2598036521121182813, 29, 0, false, 60, 0, 0, '2027-01-05 04:34:25.985236+00', NULL, NULL, 27261853, NULL, '2027-01-05 04:34:25.985236+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (17, '01a2e420-843e-740e-bd32-e844db9657ca', 'chained', 2598036521121182813, 29, 0, false, 60, 0, 0, '2027-01-05 04:34:25.985243+00', NULL, NULL, 27261853, NULL, '2027-01-05 04:34:25.985243+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (19, '01a2e420-8444-7699-b306-4c822556f557', 'chained', 3912047141850050093, 13, 0, false, 56, 0, 0, '2027-01-05 04:34:25.990246+00', NULL, NULL, 27261853, NULL, '2027-01-05 04:34:25.990246+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (20, '01a2e420-8445-75ab-a80e-69092db40ce5', 'chained', 3912047141850050093, 13, 0, false, 56, 0, 0, '2027-01-05 04:34:25.990251+00', NULL, NULL, 27261853, NULL, '2027-01-05 04:34:25.990251+00', NULL, NULL, true, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (15, '01a2e420-843c-7061-827f-422b2c67c965', 'chained', 2598036521121182813, 29, 0, true, 60, 1, 0, '2027-01-05 05:22:40.571773+00', NULL, NULL, 27261853, 'responded 500', '2027-01-05 04:34:25.985171+00', NULL, '[{"at": "2027-01-05T04:34:26.066466+00:00", "error": "responded 500", "attempt": 1}]', false, true, 0, false, '2027-01-05 04:34:26.064861+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (18, '01a2e420-8444-7699-b306-4b1ba9b2abaa', 'chained', 3912047141850050093, 13, 1, true, 56, 1, 0, '2027-01-05 04:34:25.990203+00', NULL, NULL, 27261853, 'responded 422', '2027-01-05 04:34:25.990203+00', NULL, '[{"at": "2027-01-05T04:34:26.066589+00:00", "error": "responded 422", "attempt": 1}]', false, true, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (21, '01a2e420-8447-73ec-b5a8-6a00d2a35b00', 'chained', 7663906213480179022, 14, 1, false, 53, 1, 0, '2027-01-05 04:34:25.992447+00', NULL, NULL, 27261853, 'responded 422', '2027-01-05 04:34:25.992447+00', NULL, '[{"at": "2027-01-05T04:34:26.066646+00:00", "error": "responded 422", "attempt": 1}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (25, '01a2e420-84a4-7018-af4d-7936b446dd8b', 'limited', NULL, NULL, 0, false, 52, 0, 0, '2027-01-05 04:34:26.085469+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:26.085469+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (26, '01a2e420-84a4-7018-af4d-7c0ea33bcc09', 'down', NULL, NULL, 0, false, 49, 0, 0, '2027-01-05 05:21:07.598156+00', NULL, NULL, 33442733, 'destination unreachable: connection refused', '2027-01-05 04:34:26.085475+00', NULL, NULL, false, false, 0, false, '2027-01-05 04:34:26.102048+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (27, '01a2e420-84b8-7398-a06f-5fdb13f16fb7', 'crashing', NULL, NULL, 0, false, 52, 3, 0, '2027-01-05 04:34:26.105431+00', 'fixture', '2027-01-05 04:34:56.446056+00', 51778026, NULL, '2027-01-05 04:34:26.105431+00', NULL, '[{"at": "2027-01-05T04:34:26.33068+00:00", "error": "the lease of the last attempt ended without an outcome (process died or hung)", "attempt": 1}, {"at": "2027-01-05T04:34:26.446354+00:00", "error": "the lease of the last attempt ended without an outcome (process died or hung)", "attempt": 2}]', false, false, 2, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (28, '01a2e420-8447-73ec-b5a8-6efd90650603', 'chained', -7196170306861064110, 18, 0, false, 58, 0, 5, '2027-01-05 04:34:26.454179+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:26.454179+00', NULL, '[{"at": "2027-01-05T04:34:26.454148+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (36, '01a2e420-89a5-7444-809c-e20e2ae4f8e5', 'customer-webhooks', NULL, NULL, 1, false, 231, 1, 0, '2027-01-05 04:34:27.366768+00', NULL, NULL, 64784396, 'endpoint e2d77d57-6037-4e84-812a-c598ce8a33f8: the endpoint is disabled.', '2027-01-05 04:34:27.366768+00', NULL, '[{"at": "2027-01-05T04:34:27.415603+00:00", "error": "endpoint e2d77d57-6037-4e84-812a-c598ce8a33f8: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'e2d77d57-6037-4e84-812a-c598ce8a33f8', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (39, '01a2e420-89b7-70bf-a2ef-33db168bcda8', 'customer-webhooks', NULL, NULL, 1, false, 229, 1, 0, '2027-01-05 04:34:27.385428+00', NULL, NULL, 64784396, 'endpoint d6a4a1c6-504f-4e43-819a-5cbab946f5a3: the endpoint is disabled.', '2027-01-05 04:34:27.385429+00', NULL, '[{"at": "2027-01-05T04:34:27.415699+00:00", "error": "endpoint d6a4a1c6-504f-4e43-819a-5cbab946f5a3: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'd6a4a1c6-504f-4e43-819a-5cbab946f5a3', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (37, '01a2e420-89ad-7032-a943-5f2ab9b86788', 'customer-webhooks', NULL, NULL, 0, false, 223, 1, 0, '2027-01-05 05:34:27.425461+00', NULL, NULL, 64784396, 'endpoint 93556eb1-e518-4f0f-8ecd-8e3090b4bd3f: the server responded 410.', '2027-01-05 04:34:27.374409+00', NULL, '[{"at": "2027-01-05T04:34:27.425462+00:00", "error": "endpoint 93556eb1-e518-4f0f-8ecd-8e3090b4bd3f: the server responded 410.", "attempt": 1}]', false, false, 0, false, '2027-01-05 04:34:27.425254+00', NULL, '93556eb1-e518-4f0f-8ecd-8e3090b4bd3f', 'endpoint:93556eb1-e518-4f0f-8ecd-8e3090b4bd3f', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (38, '01a2e420-89b6-7793-819d-5bbf2eefc5b0', 'customer-webhooks', NULL, NULL, 0, false, 229, 1, 0, '2027-01-05 05:34:27.42555+00', NULL, NULL, 64784396, 'endpoint 71f44c8b-f5ae-493a-9e80-2fc9ba7616e0: the server responded 500.', '2027-01-05 04:34:27.384318+00', NULL, '[{"at": "2027-01-05T04:34:27.42555+00:00", "error": "endpoint 71f44c8b-f5ae-493a-9e80-2fc9ba7616e0: the server responded 500.", "attempt": 1}]', false, false, 0, false, '2027-01-05 04:34:27.425254+00', NULL, '71f44c8b-f5ae-493a-9e80-2fc9ba7616e0', 'endpoint:71f44c8b-f5ae-493a-9e80-2fc9ba7616e0', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (40, '01a2e420-8a1c-732f-88ae-28d33978a984', 'audited', -9210661910680325884, 4, 0, false, 24, 1, 0, '2027-01-05 04:34:27.48612+00', 'fixture', '2027-01-05 04:34:57.494476+00', 82757532, NULL, '2027-01-05 04:34:27.48612+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, true);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (41, '01a2e420-8a3e-750a-9052-e62eee750415', 'audited', -9210661910680325884, 4, 0, false, 24, 0, 0, '2027-01-05 04:34:27.519324+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:27.519324+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (42, '01a2e420-8a49-71a9-af0c-cd6fe166cdac', 'customer-webhooks-unsent', NULL, NULL, 0, false, 72, 0, 0, '2027-01-05 04:34:27.530108+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:27.530108+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (43, '01a2e420-8a4c-76e8-a5d3-ba7011af4f7e', 'customer-webhooks-fan-out', NULL, NULL, 0, false, 42, 0, 0, '2027-01-05 04:34:27.533295+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:27.533295+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (44, '01a2e420-8a4e-7656-bf4c-92e9165ac3a2', 'prices', NULL, NULL, 0, false, 60, 0, 0, '2027-01-05 04:34:27.536495+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:27.536495+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (45, '01a2e420-8a62-741b-881b-afeb61f4d038', 'provider', NULL, NULL, 0, false, 16643, 0, 0, '2027-01-05 04:34:27.556848+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:27.556848+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (50, '01a2e420-8edc-707d-ab6c-d4cdba89a8d6', 'notices', NULL, NULL, 0, false, 155, 0, 0, '2027-01-05 04:34:28.701372+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:28.701372+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (49, '01a2e420-8e8d-744b-981b-df5ce0493499', 'customer-webhooks', NULL, NULL, 1, false, 205, 1, 10, '2027-01-05 04:34:28.683032+00', NULL, NULL, 128094539, 'endpoint 0e5eede2-a106-4988-8eee-cafafc9dc84a: retries exhausted after 1: the server responded 400.', '2027-01-05 04:34:28.622387+00', NULL, '[{"at": "2027-01-05T04:34:28.633594+00:00", "error": "endpoint 0e5eede2-a106-4988-8eee-cafafc9dc84a: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-05T04:34:28.683033+00:00", "redrivenBy": "WebhooksModule"}, {"at": "2027-01-05T04:34:28.703649+00:00", "error": "endpoint 0e5eede2-a106-4988-8eee-cafafc9dc84a: retries exhausted after 1: the server responded 400.", "attempt": 1}]', false, false, 0, false, NULL, '2027-01-05 04:34:28.68304+00', '0e5eede2-a106-4988-8eee-cafafc9dc84a', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (53, '01a2e420-8f52-75f6-8da8-95687c09b66f', 'notices', NULL, NULL, 0, false, 151, 0, 0, '2027-01-05 04:34:28.818701+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:28.818701+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (54, '01a2e420-8f95-724a-908b-795ea102bea0', 'notices', NULL, NULL, 0, false, 109, 0, 0, '2027-01-05 04:34:28.886215+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:28.886215+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (60, '01a2e420-8ff4-769b-9c6f-9988c97b24aa', 'customer-webhooks', NULL, NULL, 1, false, 203, 1, 0, '2027-01-05 04:34:28.980978+00', NULL, NULL, 209970342, 'endpoint dd372276-f22c-4bd0-b012-19f06588aa36: the endpoint is disabled.', '2027-01-05 04:34:28.980978+00', NULL, '[{"at": "2027-01-05T04:34:28.988891+00:00", "error": "endpoint dd372276-f22c-4bd0-b012-19f06588aa36: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'dd372276-f22c-4bd0-b012-19f06588aa36', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (58, '01a2e420-8fd0-7605-88e7-e57fe89c9350', 'customer-webhooks', NULL, NULL, 0, false, 213, 0, 14, '2027-01-05 04:34:29.31023+00', NULL, NULL, 198383102, 'endpoint cb0a47f5-8d16-4d40-a575-6579ff979b58: retries exhausted after 1: the server responded 400.', '2027-01-05 04:34:28.945361+00', NULL, '[{"at": "2027-01-05T04:34:28.954334+00:00", "error": "endpoint cb0a47f5-8d16-4d40-a575-6579ff979b58: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-05T04:34:29.310232+00:00", "redrivenBy": "WebhooksModule"}]', false, false, 0, false, NULL, '2027-01-05 04:34:29.310239+00', 'cb0a47f5-8d16-4d40-a575-6579ff979b58', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (62, '01a2e420-9017-7458-abf6-d57c9bb3737c', 'customer-webhooks', NULL, NULL, 1, false, 211, 1, 0, '2027-01-05 04:34:29.016292+00', NULL, NULL, 221811473, 'endpoint dd372276-f22c-4bd0-b012-19f06588aa36: the endpoint is disabled.', '2027-01-05 04:34:29.016292+00', NULL, '[{"at": "2027-01-05T04:34:29.024069+00:00", "error": "endpoint dd372276-f22c-4bd0-b012-19f06588aa36: the endpoint is disabled.", "attempt": 1}]', false, false, 0, false, NULL, NULL, 'dd372276-f22c-4bd0-b012-19f06588aa36', NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (64, '01a2e420-9026-7008-95fe-e16ccf35eb59', 'mails', NULL, NULL, 0, false, 17, 0, 0, '2027-01-05 04:34:29.030878+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:29.030878+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (65, '01a2e420-9027-7224-980f-6865808e7b42', 'reports', NULL, NULL, 0, false, 20, 1, 0, '2027-01-05 05:34:29.119709+00', NULL, NULL, 224609944, 'responded 502', '2027-01-05 04:34:29.031952+00', NULL, '[{"at": "2027-01-05T04:34:29.11971+00:00", "error": "responded 502", "attempt": 1, "retryAfterMs": 3600000}]', false, false, 0, false, '2027-01-05 04:34:29.119583+00', NULL, NULL, '', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (68, '01a2e420-9082-71ca-a870-496c51914a58', 'customer-webhooks', NULL, NULL, 0, false, 201, 0, 0, '2027-01-05 05:29:52.025907+00', NULL, NULL, 234134794, 'endpoint 77fab076-946d-4f6a-b175-46e32a44d48a: the endpoint could not be loaded: none of the "keys" of WebhooksModule opens its secret. Add the key that sealed it, or rotate the secret.', '2027-01-05 04:34:29.122558+00', NULL, NULL, false, false, 0, false, '2027-01-05 04:34:29.133444+00', NULL, '77fab076-946d-4f6a-b175-46e32a44d48a', 'endpoint:77fab076-946d-4f6a-b175-46e32a44d48a', false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (69, '01a2e420-9092-7649-9f1e-4383a4e946c3', 'mails', NULL, NULL, 0, false, 21, 0, 0, '2027-01-05 04:34:29.139647+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:29.139648+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (70, '01a2e420-8fb2-747e-b3ec-b2e7f1b396f9', 'customer-webhooks', NULL, NULL, 0, false, 206, 0, 13, '2027-01-05 04:34:29.267278+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:29.267278+00', NULL, '[{"at": "2027-01-05T04:34:29.267266+00:00", "redrivenBy": "WebhooksModule"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (71, '01a2e420-9160-772f-a855-a9fca2dee475', 'customer-webhooks-unsent', NULL, NULL, 0, false, 134, 0, 0, '2027-01-05 04:34:29.344805+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:29.344805+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (72, '01a2e420-9163-7738-aa56-ca2684290cec', 'customer-webhooks-fan-out', NULL, NULL, 0, false, 38, 0, 0, '2027-01-05 04:34:29.348273+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:29.348273+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (73, '01a2e420-9166-715f-adf5-c93a5f51f89a', 'refunds', NULL, NULL, 0, false, 60, 0, 0, '2027-01-05 04:34:29.351674+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:29.351674+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (91, '01a2e420-9411-7715-83ae-95c205b6ca92', 'index', NULL, NULL, 1, false, 74, 1, 15, '2027-01-05 04:34:30.198121+00', NULL, NULL, 253443686, 'responded 422', '2027-01-05 04:34:30.198121+00', NULL, '[{"at": "2027-01-05T04:34:30.241762+00:00", "error": "responded 422", "attempt": 1}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (102, '01a2e420-9417-712c-aeb8-ae53f29cf79a', 'index', NULL, NULL, 0, false, 78, 0, 19, '2027-01-05 04:34:30.255461+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:30.255461+00', NULL, '[{"at": "2027-01-05T04:34:30.255439+00:00", "redrivenBy": "operator"}]', false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (103, '01a2e420-9422-717a-9c64-2d237481ad48', 'counter', NULL, NULL, 0, false, 72, 0, 20, '2027-01-05 04:34:30.264448+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:30.264448+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (105, '01a2e420-9425-7021-abcd-77ab7e0f2d93', 'history', -4414593770471859024, 16, 0, false, 80, 0, 21, '2027-01-05 04:34:30.276129+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:30.276129+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (107, '01a2e420-9434-7578-a629-5a405887c7df', 'history', 8725256272600926676, 20, 0, false, 70, 0, 22, '2027-01-05 04:34:30.287883+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:30.287883+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery OVERRIDING SYSTEM VALUE VALUES (110, '01a2e420-954f-756f-979f-f4302c99e654', 'unserved', NULL, NULL, 0, false, 66, 0, 0, '2027-01-05 04:34:30.351931+00', NULL, NULL, 0, NULL, '2027-01-05 04:34:30.351931+00', NULL, NULL, false, false, 0, false, NULL, NULL, NULL, NULL, false, false);
INSERT INTO public.outbox_delivery_archive VALUES (3, '01a2e420-812d-71a8-ae89-576a10dc0e14', 'memory', 1, '2027-01-05 04:34:25.233258+00', 'delivered', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (7, '01a2e420-815a-774c-bd03-589ff887225b', 'memory', 1, '2027-01-05 04:34:25.268321+00', 'discarded', '[{"at": "2027-01-05T04:34:25.259422+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (29, '01a2e420-8933-719b-962f-d8ea89329847', 'audited', 2, '2027-01-05 04:34:27.460361+00', 'delivered', '[{"at": "2027-01-05T04:34:27.35779+00:00", "error": "responded 502", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (47, '01a2e420-8dd4-7658-aaac-bb4ce9319445', 'customer-webhooks', 1, '2027-01-05 04:34:28.594339+00', 'delivered', '[{"at": "2027-01-05T04:34:28.475679+00:00", "error": "endpoint e4c77ad4-a561-4ca6-95ba-407a30fd76fc: retries exhausted after 1: the server responded 401.", "attempt": 1}, {"at": "2027-01-05T04:34:28.5733+00:00", "redrivenBy": "WebhooksModule"}]');
INSERT INTO public.outbox_delivery_archive VALUES (52, '01a2e420-8f09-734b-ae0d-bdd125732058', 'customer-webhooks', 1, '2027-01-05 04:34:28.887946+00', 'delivered', '[{"at": "2027-01-05T04:34:28.759457+00:00", "error": "endpoint 8eab0ab3-3869-44df-b392-1f9ef062de4f: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-05T04:34:28.801294+00:00", "redrivenBy": "WebhooksModule"}, {"at": "2027-01-05T04:34:28.820602+00:00", "error": "endpoint 8eab0ab3-3869-44df-b392-1f9ef062de4f: retries exhausted after 1: the server responded 400.", "attempt": 1}, {"at": "2027-01-05T04:34:28.871957+00:00", "redrivenBy": "WebhooksModule"}]');
INSERT INTO public.outbox_delivery_archive VALUES (94, '01a2e420-9409-728d-9f4c-e03dd66318bd', 'index', -1, '2027-01-05 04:34:30.029502+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (95, '01a2e420-9411-7715-83ae-95c205b6ca92', 'index', -1, '2027-01-05 04:34:30.034586+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (96, '01a2e420-9415-777a-8af0-64b633137ad3', 'index', -1, '2027-01-05 04:34:30.038133+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (97, '01a2e420-9417-712c-aeb8-ae53f29cf79a', 'index', -1, '2027-01-05 04:34:30.040092+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (99, '01a2e420-9419-761c-82ba-9e616af6cc3a', 'counter', -1, '2027-01-05 04:34:30.04206+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (101, '01a2e420-941d-735a-9698-06ae7d9a64a3', 'history', -1, '2027-01-05 04:34:30.048458+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (92, '01a2e420-9415-777a-8af0-64b633137ad3', 'index', 1, '2027-01-05 04:34:30.250535+00', 'discarded', '[{"at": "2027-01-05T04:34:30.241829+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (104, '01a2e420-9422-717a-9c64-2d237481ad48', 'counter', -1, '2027-01-05 04:34:30.051192+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (106, '01a2e420-9425-7021-abcd-77ab7e0f2d93', 'history', -1, '2027-01-05 04:34:30.055067+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (108, '01a2e420-9434-7578-a629-5a405887c7df', 'history', -1, '2027-01-05 04:34:30.069422+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (89, '01a2e420-9438-76b8-a818-52dbc9b6253c', 'loyalty', 1, '2027-01-05 04:34:30.301273+00', 'discarded', '[{"at": "2027-01-05T04:34:30.160035+00:00", "error": "responded 422", "attempt": 1}]');
INSERT INTO public.outbox_delivery_archive VALUES (109, '01a2e420-9512-7662-a472-5cf8e5216bc1', 'loyalty', 0, '2027-01-05 04:34:30.3013+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_archive VALUES (128, '01a2e420-9801-7548-a46f-9eac5c403d56', 'mirror', -1, '2027-01-05 04:34:31.043181+00', 'discarded', NULL);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-05 04:34:25.267939+00', 'operator', 'discard', 'fixture', '{"aggregateId": "discarded"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (2, '2027-01-05 04:34:25.270213+00', 'operator', 'pause', 'fixture', '{"destination": "other"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (3, '2027-01-05 04:34:25.348073+00', 'operator', 'redrive', 'fixture', '{"aggregateId": "redriven"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (4, '2027-01-05 04:34:26.081644+00', 'operator', 'release', 'fixture', '{"aggregateId": "released"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (5, '2027-01-05 04:34:26.450191+00', 'operator', 'replay', 'fixture', '{"aggregateId": "replayed"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (6, '2027-01-05 04:34:27.516147+00', 'operator', 'erase', 'fixture', '{"events": 1, "inFlight": 1, "scheduled": 0, "undelivered": 1, "aggregateType": "order"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (7, '2027-01-05 04:34:28.337092+00', 'operator', 'pause', 'fixture', '{"destination": "notices"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (8, '2027-01-05 04:34:28.339497+00', 'operator', 'pause', 'fixture', '{"destination": "mails"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (9, '2027-01-05 04:34:28.573413+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["47"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (10, '2027-01-05 04:34:28.683111+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["49"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (11, '2027-01-05 04:34:28.801376+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["52"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (12, '2027-01-05 04:34:28.872039+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["52"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (13, '2027-01-05 04:34:29.265248+00', 'WebhooksModule', 'replay', 'the customer requested a retry', '{"eventIds": ["01a2e420-8fb2-747e-b3ec-b2e7f1b396f9"], "destination": "customer-webhooks"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (14, '2027-01-05 04:34:29.310368+00', 'WebhooksModule', 'redrive', 'the customer requested a retry', '{"ids": ["58"]}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (15, '2027-01-05 04:34:30.192576+00', 'operator', 'backfill', 'fixture', '{"types": ["article.published"], "destination": "index", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 4);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (16, '2027-01-05 04:34:30.211589+00', 'operator', 'backfill', 'fixture', '{"types": ["article.liked"], "destination": "counter", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (17, '2027-01-05 04:34:30.22154+00', 'operator', 'backfill', 'fixture', '{"hold": {"until": "2027-01-05T05:34:30.22215+00:00", "aggregateTypes": ["article"]}, "types": ["article.edited"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (18, '2027-01-05 04:34:30.250489+00', 'operator', 'discard', 'fixture', '{"aggregateId": "backfill-discarded"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (19, '2027-01-05 04:34:30.253545+00', 'operator', 'replay', 'fixture', '{"aggregateId": "backfill-replayed", "destination": "index"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (20, '2027-01-05 04:34:30.261281+00', 'operator', 'backfill', 'fixture', '{"types": ["article.liked"], "destination": "counter", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (21, '2027-01-05 04:34:30.269517+00', 'operator', 'backfill', 'fixture', '{"hold": {"until": "2027-01-05T05:34:30.26992+00:00", "aggregateTypes": ["article"]}, "types": ["article.edited"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (22, '2027-01-05 04:34:30.281444+00', 'operator', 'backfill', 'fixture', '{"types": ["article.moved"], "destination": "history", "emittedAfter": "2020-01-01T00:00:00.000Z", "allowOutOfOrder": true}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (26, '2027-01-05 04:34:31.129686+00', 'operator', 'replay', 'retention hold', '{"hold": {"until": "2027-01-05T05:34:31.130462+00:00", "aggregateTypes": ["held-by-replay"]}, "aggregateId": "held-by-replay", "destination": "registry"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (24, '2027-01-05 04:34:30.299483+00', 'operator', 'application-cancel', 'fixture', '{"type": "article.rewarded", "dueAt": "2076-12-23T04:34:30.293591+00:00", "eventId": "031204bb-2d14-7be7-a5af-0d6783ce19f3", "aggregateId": "retired-scheduled", "destinations": ["loyalty"], "emittedEpoch": 1799123670.293724, "aggregateType": "article"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (23, '2027-01-05 04:34:30.298039+00', 'operator', 'retire', 'fixture', '{"destination": "loyalty"}', 4);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (25, '2027-01-05 04:34:30.355574+00', 'operator', 'pause', 'fixture', '{"destination": "unserved"}', 1);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (27, '2027-01-05 04:34:31.139962+00', 'operator', 'replay', 'retention hold', '{"aggregateId": "hold-released", "destination": "registry"}', 3);
INSERT INTO public.outbox_delivery_operation OVERRIDING SYSTEM VALUE VALUES (28, '2027-01-05 04:34:32.159429+00', 'operator', 'backfill', 'retention hold', '{"hold": {"until": "2027-01-05T05:34:32.160112+00:00", "aggregateTypes": ["held-by-backfill"]}, "types": ["held-by-backfill.changed"], "destination": "mirror"}', 1);
INSERT INTO public.outbox_delivery_relay VALUES (1, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.outbox_destination VALUES ('index', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:30.333334+00', false);
INSERT INTO public.outbox_destination VALUES ('memory', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 2, '2027-01-05 04:34:25.116294+00', '2027-01-05 04:34:25.255354+00', '2027-01-05 04:34:25.255354+00', 1, NULL, false, NULL, NULL, '2027-01-05 04:34:25.957243+00', false);
INSERT INTO public.outbox_destination VALUES ('other', 1, '2027-01-05 04:34:26.066885+00', 'connection refused', '2027-01-05 04:34:25.270149+00', 'operator', 'fixture', 0, NULL, '2027-01-05 04:34:25.25267+00', '2027-01-05 04:34:25.25267+00', 1, NULL, true, NULL, NULL, '2027-01-05 04:34:25.957243+00', false);
INSERT INTO public.outbox_destination VALUES ('counter', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:30.333334+00', false);
INSERT INTO public.outbox_destination VALUES ('history', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:30.333334+00', false);
INSERT INTO public.outbox_destination VALUES ('loyalty', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:30.333334+00', false);
INSERT INTO public.outbox_destination VALUES ('site', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:30.333334+00', false);
INSERT INTO public.outbox_destination VALUES ('limited', 0, '2027-01-05 05:34:26.09584+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:27.20389+00', false);
INSERT INTO public.outbox_destination VALUES ('chained', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, '2027-01-05 04:34:26.062238+00', '2027-01-05 04:34:26.062238+00', 1, NULL, false, NULL, NULL, '2027-01-05 04:34:27.20389+00', false);
INSERT INTO public.outbox_destination VALUES ('down', 1, '2027-01-05 05:21:07.596407+00', 'connection refused', NULL, NULL, NULL, 0, NULL, '2027-01-05 04:34:26.098314+00', '2027-01-05 04:34:26.098314+00', 1, NULL, true, NULL, NULL, '2027-01-05 04:34:27.20389+00', false);
INSERT INTO public.outbox_destination VALUES ('crashing', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:27.20389+00', false);
INSERT INTO public.outbox_destination VALUES ('later', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:27.20389+00', false);
INSERT INTO public.outbox_destination VALUES ('unserved', 0, '1970-01-01 00:00:00+00', NULL, '2027-01-05 04:34:30.355509+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:31.003353+00', false);
INSERT INTO public.outbox_destination VALUES ('audited', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, '2027-01-05 04:34:27.350143+00', 0, NULL, false, NULL, NULL, '2027-01-05 04:34:28.304502+00', false);
INSERT INTO public.outbox_destination VALUES ('provider', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:28.304502+00', false);
INSERT INTO public.outbox_destination VALUES ('prices', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:28.304502+00', false);
INSERT INTO public.outbox_destination VALUES ('welcome', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:29.996066+00', false);
INSERT INTO public.outbox_destination VALUES ('notices', 0, '1970-01-01 00:00:00+00', NULL, '2027-01-05 04:34:28.336984+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:29.996066+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:29.996066+00', true);
INSERT INTO public.outbox_destination VALUES ('refunds', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:29.996066+00', false);
INSERT INTO public.outbox_destination VALUES ('mails', 0, '1970-01-01 00:00:00+00', NULL, '2027-01-05 04:34:28.339461+00', 'operator', 'fixture', 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:29.996066+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks-fan-out', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:29.996066+00', false);
INSERT INTO public.outbox_destination VALUES ('reports', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, '2027-01-05 04:34:29.118108+00', '2027-01-05 04:34:29.118108+00', 1, NULL, false, NULL, NULL, '2027-01-05 04:34:29.996066+00', false);
INSERT INTO public.outbox_destination VALUES ('open', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:29.996066+00', false);
INSERT INTO public.outbox_destination VALUES ('customer-webhooks-unsent', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, '2027-01-05 04:34:29.996066+00', false);
INSERT INTO public.outbox_destination VALUES ('registry', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 12, '2027-01-05 04:34:32.125973+00', NULL, NULL, 0, NULL, false, NULL, NULL, NULL, false);
INSERT INTO public.outbox_destination VALUES ('mirror', 0, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, 0, NULL, false, NULL, NULL, NULL, false);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:93556eb1-e518-4f0f-8ecd-8e3090b4bd3f', 'endpoint', '93556eb1-e518-4f0f-8ecd-8e3090b4bd3f', 0, '1970-01-01 00:00:00+00', 'the server responded 410.', '2027-01-05 04:34:27.423134+00', '2027-01-05 04:34:27.423134+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:e4c77ad4-a561-4ca6-95ba-407a30fd76fc', 'endpoint', 'e4c77ad4-a561-4ca6-95ba-407a30fd76fc', 0, '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-05 04:34:28.472412+00', 0, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:77fab076-946d-4f6a-b175-46e32a44d48a', 'endpoint', '77fab076-946d-4f6a-b175-46e32a44d48a', 1, '2027-01-05 05:29:52.0252+00', 'the endpoint could not be loaded: none of the "keys" of WebhooksModule opens its secret. Add the key that sealed it, or rotate the secret.', '2027-01-05 04:34:29.131631+00', '2027-01-05 04:34:29.131631+00', 1, -1, true, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:0e5eede2-a106-4988-8eee-cafafc9dc84a', 'endpoint', '0e5eede2-a106-4988-8eee-cafafc9dc84a', 0, '1970-01-01 00:00:00+00', 'the server responded 400.', '2027-01-05 04:34:28.702476+00', '2027-01-05 04:34:28.702476+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:8eab0ab3-3869-44df-b392-1f9ef062de4f', 'endpoint', '8eab0ab3-3869-44df-b392-1f9ef062de4f', 0, '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-05 04:34:28.819505+00', 0, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:cb0a47f5-8d16-4d40-a575-6579ff979b58', 'endpoint', 'cb0a47f5-8d16-4d40-a575-6579ff979b58', 0, '1970-01-01 00:00:00+00', 'the server responded 400.', '2027-01-05 04:34:28.953665+00', '2027-01-05 04:34:28.953665+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_destination_receiver VALUES ('customer-webhooks', 'endpoint:71f44c8b-f5ae-493a-9e80-2fc9ba7616e0', 'endpoint', '71f44c8b-f5ae-493a-9e80-2fc9ba7616e0', 0, '1970-01-01 00:00:00+00', 'the server responded 500.', '2027-01-05 04:34:27.423268+00', '2027-01-05 04:34:27.423268+00', 1, NULL, false, NULL, NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8021-77fb-ba97-2906917123cf', 'order', 'done-delete', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-delete"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-05 04:34:24.933815+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-80a7-72a9-abc4-5ae8f8d5549f', 'order', 'done-keep', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-keep"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-05 04:34:25.065688+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-812d-71a8-ae89-576a10dc0e14', 'order', 'done-archive', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "done-archive"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-05 04:34:25.19891+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-815a-774c-bd03-4e8802b4eb23', 'order', 'retrying', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "retrying"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-05 04:34:25.244123+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-815a-774c-bd03-523b10227a89', 'order', 'deferred', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "deferred"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-05 04:34:25.244149+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-815a-774c-bd03-55b82679a9bb', 'order', 'dead', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "dead"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-05 04:34:25.244153+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-815a-774c-bd03-589ff887225b', 'order', 'discarded', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "discarded"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-05 04:34:25.244155+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-815a-774c-bd03-5fd386dd6ebd', 'order', 'redriven', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "redriven"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-05 04:34:25.244158+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-815a-774c-bd03-632eb03380ab', 'order', 'dead', 'order.step', '{"note": "Größe 😀", "step": 2, "orderId": "dead"}', '{"tenant": "a"}', 1, 2, '{memory}', '2027-01-05 04:34:25.24416+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-815d-73c3-be5c-827e0b3da3df', 'order', 'unreachable', 'order.noted', '{"note": "Größe 😀", "step": 1, "orderId": "unreachable"}', '{"tenant": "a"}', 1, NULL, '{other}', '2027-01-05 04:34:25.24653+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-81bc-7464-8805-01f250a92477', 'order', 'leased', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "leased"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-05 04:34:25.34196+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-81c5-7759-926a-cbfabcd9c69a', 'order', 'pending', 'order.step', '{"note": "Größe 😀", "step": 1, "orderId": "pending"}', '{"tenant": "a"}', 1, 1, '{memory}', '2027-01-05 04:34:25.351752+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-81c5-7759-926a-cf5b8e8b5a15', 'order', 'pending', 'order.step', '{"note": "Größe 😀", "step": 2, "orderId": "pending"}', '{"tenant": "a"}', 1, 2, '{memory}', '2027-01-05 04:34:25.351798+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-81c5-7759-926a-d0ef1d92d6f3', 'order', 'paused', 'order.noted', '{"note": "Größe 😀", "step": 1, "orderId": "paused"}', '{"tenant": "a"}', 1, NULL, '{other}', '2027-01-05 04:34:25.351802+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-843c-7061-827f-422b2c67c965', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-05 04:34:25.985248+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-843e-740e-bd32-e767548c28f2', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 2, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 2, '{chained}', '2027-01-05 04:34:25.985393+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-843e-740e-bd32-e844db9657ca', 'order', 'behind-retrying', 'order.chained', '{"note": "Größe 😀", "step": 3, "orderId": "behind-retrying"}', '{"tenant": "a"}', 1, 3, '{chained}', '2027-01-05 04:34:25.985397+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8444-7699-b306-4b1ba9b2abaa', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-05 04:34:25.990256+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8444-7699-b306-4c822556f557', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 2, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 2, '{chained}', '2027-01-05 04:34:25.990276+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8445-75ab-a80e-69092db40ce5', 'order', 'behind-dead', 'order.chained', '{"note": "Größe 😀", "step": 3, "orderId": "behind-dead"}', '{"tenant": "a"}', 1, 3, '{chained}', '2027-01-05 04:34:25.990279+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8447-73ec-b5a8-6a00d2a35b00', 'order', 'released', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "released"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-05 04:34:25.992627+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8447-73ec-b5a8-6efd90650603', 'order', 'replayed', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "replayed"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-05 04:34:25.992644+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-844a-710c-9eb4-35ac13530841', 'order', 'deduplicated', 'order.chained', '{"note": "Größe 😀", "step": 1, "orderId": "deduplicated"}', '{"tenant": "a"}', 1, 1, '{chained}', '2027-01-05 04:34:25.996667+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-84a3-72b9-99d9-71a603dbedaf', 'order', 'limited', 'order.limited', '{"note": "Größe 😀", "step": 1, "orderId": "limited"}', '{"tenant": "a"}', 1, NULL, '{limited}', '2027-01-05 04:34:26.085479+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-84a4-7018-af4d-7936b446dd8b', 'order', 'limited', 'order.limited', '{"note": "Größe 😀", "step": 2, "orderId": "limited"}', '{"tenant": "a"}', 1, NULL, '{limited}', '2027-01-05 04:34:26.085507+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-84a4-7018-af4d-7c0ea33bcc09', 'order', 'down', 'order.down', '{"note": "Größe 😀", "step": 1, "orderId": "down"}', '{"tenant": "a"}', 1, NULL, '{down}', '2027-01-05 04:34:26.08551+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-84b8-7398-a06f-5fdb13f16fb7', 'order', 'suspect', 'order.crashing', '{"note": "Größe 😀", "step": 1, "orderId": "suspect"}', '{"tenant": "a"}', 1, NULL, '{crashing}', '2027-01-05 04:34:26.105483+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8933-719b-962f-d8ea89329847', 'order', 'recovered', 'order.audited', '{"id": "recovered"}', '{}', 1, 1, '{audited}', '2027-01-05 04:34:27.256968+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8940-7780-b742-26dc1b8bfae6', 'invoice', 'invoice-rotated', 'invoice.paid', '{"id": "invoice-rotated", "tenant": "rotated"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-05 04:34:27.26604+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8948-7197-b463-da8b51ebac8b', 'invoice', 'invoice-disabled', 'invoice.paid', '{"id": "invoice-disabled", "tenant": "disabled"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-05 04:34:27.273192+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-894b-765c-9acd-a93f1e805d69', 'invoice', 'invoice-enabled', 'invoice.paid', '{"id": "invoice-enabled", "tenant": "enabled"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-05 04:34:27.276063+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-894d-771b-9ee2-c94a675743b3', 'invoice', 'invoice-failing', 'invoice.paid', '{"id": "invoice-failing", "tenant": "failing"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-05 04:34:27.278282+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8950-717f-926a-c3c71149d973', 'invoice', 'invoice-gone', 'invoice.paid', '{"id": "invoice-gone", "tenant": "gone"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-05 04:34:27.280821+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8f52-75f6-8da8-95687c09b66f', 'webhook-endpoint', '8eab0ab3-3869-44df-b392-1f9ef062de4f', 'webhook.endpoint-failing', '{"url": "http://127.0.0.1:36301/mended", "tenant": "mended", "endpointId": "8eab0ab3-3869-44df-b392-1f9ef062de4f", "failingSince": "2027-01-05T02:34:28.763Z"}', '{"causation-id": "01a2e420-8efa-77b1-a1bf-8dc7b6c3ea42", "correlation-id": "8eab0ab3-3869-44df-b392-1f9ef062de4f", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2027-01-05 04:34:28.818817+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-89a4-7455-ac2a-2e31633bb990', 'invoice', 'invoice-rotated', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-05T04:34:27.266Z\",\"data\":{\"id\":\"invoice-rotated\",\"note\":\"Größe 😀\"}}", "endpointId": "41435028-dfb7-43e1-a77c-33cc6fbbb88f", "aggregateId": "invoice-rotated"}', '{"causation-id": "01a2e420-8940-7780-b742-26dc1b8bfae6", "correlation-id": "41435028-dfb7-43e1-a77c-33cc6fbbb88f", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"53082f941a590fd0561ae8ea0aa2e701\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-05 04:34:27.366286+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-89a5-7444-809c-e20e2ae4f8e5', 'invoice', 'invoice-disabled', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-05T04:34:27.273Z\",\"data\":{\"id\":\"invoice-disabled\",\"note\":\"Größe 😀\"}}", "endpointId": "e2d77d57-6037-4e84-812a-c598ce8a33f8", "aggregateId": "invoice-disabled"}', '{"causation-id": "01a2e420-8948-7197-b463-da8b51ebac8b", "correlation-id": "e2d77d57-6037-4e84-812a-c598ce8a33f8", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"ccdeeaa1e4ecb617df9879a13f27073d\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-05 04:34:27.367009+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-89ad-7032-a943-5f2ab9b86788', 'invoice', 'invoice-gone', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-05T04:34:27.280Z\",\"data\":{\"id\":\"invoice-gone\",\"note\":\"Größe 😀\"}}", "endpointId": "93556eb1-e518-4f0f-8ecd-8e3090b4bd3f", "aggregateId": "invoice-gone"}', '{"causation-id": "01a2e420-8950-717f-926a-c3c71149d973", "correlation-id": "93556eb1-e518-4f0f-8ecd-8e3090b4bd3f", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"60d1db665f68ddb93eb96ddda0fea0eb\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-05 04:34:27.37447+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-89b6-7793-819d-5bbf2eefc5b0', 'invoice', 'invoice-failing', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-05T04:34:27.278Z\",\"data\":{\"id\":\"invoice-failing\",\"note\":\"Größe 😀\"}}", "endpointId": "71f44c8b-f5ae-493a-9e80-2fc9ba7616e0", "aggregateId": "invoice-failing"}', '{"causation-id": "01a2e420-894d-771b-9ee2-c94a675743b3", "correlation-id": "71f44c8b-f5ae-493a-9e80-2fc9ba7616e0", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"36a380590931c17fcdf484669aa91d94\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-05 04:34:27.384545+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-89b7-70bf-a2ef-33db168bcda8', 'invoice', 'invoice-enabled', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-05T04:34:27.276Z\",\"data\":{\"id\":\"invoice-enabled\",\"note\":\"Größe 😀\"}}", "endpointId": "d6a4a1c6-504f-4e43-819a-5cbab946f5a3", "aggregateId": "invoice-enabled"}', '{"causation-id": "01a2e420-894b-765c-9acd-a93f1e805d69", "correlation-id": "d6a4a1c6-504f-4e43-819a-5cbab946f5a3", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"8cfd069dd329538820eece973954478b\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-05 04:34:27.385671+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-89dc-73b7-9b4c-73e37ef12200', 'webhook-endpoint', '93556eb1-e518-4f0f-8ecd-8e3090b4bd3f', 'webhook.endpoint-disabled', '{"url": "http://127.0.0.1:45943/gone", "reason": "gone", "tenant": "gone", "endpointId": "93556eb1-e518-4f0f-8ecd-8e3090b4bd3f"}', '{"causation-id": "01a2e420-8950-717f-926a-c3c71149d973", "correlation-id": "93556eb1-e518-4f0f-8ecd-8e3090b4bd3f", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{}', '2027-01-05 04:34:27.42071+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8a3e-750a-9052-e62eee750415', 'order', 'erased', 'order.audited', '{"id": "erased", "step": 2}', '{}', 1, 2, '{audited}', '2027-01-05 04:34:27.519368+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8a49-71a9-af0c-cd6fe166cdac', 'webhook-endpoint', 'd6a4a1c6-504f-4e43-819a-5cbab946f5a3', 'webhook.endpoint-changed', '{"change": "enabled", "endpointId": "d6a4a1c6-504f-4e43-819a-5cbab946f5a3"}', '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-05 04:34:27.530164+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8a4c-76e8-a5d3-ba7011af4f7e', 'invoice', 'invoice-queued', 'invoice.paid', '{"id": "invoice-queued", "tenant": "rotated"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-05 04:34:27.533342+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8a4e-7656-bf4c-92e9165ac3a2', 'item', 'priced', 'item.priced', '{"at": "1970-01-01T00:00:00.000Z", "id": "priced", "cents": 12.5}', '{}', 1, NULL, '{prices}', '2027-01-05 04:34:27.536534+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8a62-741b-881b-afeb61f4d038', 'inbox.provider', 'large-request', 'inbox.provider.paid', '{"id": "large-request", "type": "paid", "source": "HTTP", "headers": {}, "payload": {"id": "large-request", "data": "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"}, "version": 1, "stablePath": ["data"], "stableContent": {"contentDigest": "ea9708af3469073b9e8d5b2e27b863d73eae50b47fe0a3585cc5e1231cf158da"}}', '{}', 1, NULL, '{provider}', '2027-01-05 04:34:27.556901+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8d7b-716a-843e-fa0131f443d7', 'invoice', 'invoice-logged', 'invoice.paid', '{"id": "invoice-logged", "tenant": "logged"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-05 04:34:28.350221+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8dd4-7658-aaac-bb4ce9319445', 'invoice', 'invoice-logged', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-05T04:34:28.350Z\",\"data\":{\"id\":\"invoice-logged\"}}", "endpointId": "e4c77ad4-a561-4ca6-95ba-407a30fd76fc", "aggregateId": "invoice-logged"}', '{"causation-id": "01a2e420-8d7b-716a-843e-fa0131f443d7", "correlation-id": "e4c77ad4-a561-4ca6-95ba-407a30fd76fc", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"621670631ca6274fb0c874a46497da05\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-05 04:34:28.437525+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8e7c-70f9-beb6-c4596d01e797', 'invoice', 'invoice-reported', 'invoice.paid', '{"id": "invoice-reported", "tenant": "reported"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-05 04:34:28.605708+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8e8d-744b-981b-df5ce0493499', 'invoice', 'invoice-reported', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-05T04:34:28.605Z\",\"data\":{\"id\":\"invoice-reported\"}}", "endpointId": "0e5eede2-a106-4988-8eee-cafafc9dc84a", "aggregateId": "invoice-reported"}', '{"causation-id": "01a2e420-8e7c-70f9-beb6-c4596d01e797", "correlation-id": "0e5eede2-a106-4988-8eee-cafafc9dc84a", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"201de8d8d7b0f5601825adbd14b2d94e\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-05 04:34:28.622513+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8edc-707d-ab6c-d4cdba89a8d6', 'webhook-endpoint', '0e5eede2-a106-4988-8eee-cafafc9dc84a', 'webhook.endpoint-failing', '{"url": "http://127.0.0.1:36301/reported", "tenant": "reported", "endpointId": "0e5eede2-a106-4988-8eee-cafafc9dc84a", "failingSince": "2027-01-05T02:34:28.642Z"}', '{"causation-id": "01a2e420-8e7c-70f9-beb6-c4596d01e797", "correlation-id": "0e5eede2-a106-4988-8eee-cafafc9dc84a", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2027-01-05 04:34:28.701434+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8efa-77b1-a1bf-8dc7b6c3ea42', 'invoice', 'invoice-mended', 'invoice.paid', '{"id": "invoice-mended", "tenant": "mended"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-05 04:34:28.731293+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8f09-734b-ae0d-bdd125732058', 'invoice', 'invoice-mended', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-05T04:34:28.731Z\",\"data\":{\"id\":\"invoice-mended\"}}", "endpointId": "8eab0ab3-3869-44df-b392-1f9ef062de4f", "aggregateId": "invoice-mended"}', '{"causation-id": "01a2e420-8efa-77b1-a1bf-8dc7b6c3ea42", "correlation-id": "8eab0ab3-3869-44df-b392-1f9ef062de4f", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"027088b91571515b889624764f165e89\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-05 04:34:28.746433+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9422-717a-9c64-2d237481ad48', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-05 04:34:30.051192+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8f95-724a-908b-795ea102bea0', 'webhook-endpoint', '8eab0ab3-3869-44df-b392-1f9ef062de4f', 'webhook.endpoint-recovered', '{"url": "http://127.0.0.1:36301/mended", "tenant": "mended", "endpointId": "8eab0ab3-3869-44df-b392-1f9ef062de4f"}', '{"causation-id": "01a2e420-8efa-77b1-a1bf-8dc7b6c3ea42", "correlation-id": "8eab0ab3-3869-44df-b392-1f9ef062de4f", "outbox-sensitive": "[[\"url\"]]"}', 1, NULL, '{notices}', '2027-01-05 04:34:28.886281+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8fa3-702c-91a4-19d49486889d', 'invoice', 'invoice-resent', 'invoice.paid', '{"id": "invoice-resent", "tenant": "resent"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-05 04:34:28.899827+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8fb2-747e-b3ec-b2e7f1b396f9', 'invoice', 'invoice-resent', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-05T04:34:28.899Z\",\"data\":{\"id\":\"invoice-resent\"}}", "endpointId": "80333d8c-2c74-407d-97dd-340d995abc70", "aggregateId": "invoice-resent"}', '{"causation-id": "01a2e420-8fa3-702c-91a4-19d49486889d", "correlation-id": "80333d8c-2c74-407d-97dd-340d995abc70", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"097e48942510ec11d7c97c136c248f0f\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-05 04:34:28.916046+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8fc0-74cf-8d82-5b7cb0b32314', 'invoice', 'invoice-unsubscribed', 'invoice.paid', '{"id": "invoice-unsubscribed", "tenant": "unsubscribed"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-05 04:34:28.928756+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8fd0-7605-88e7-e57fe89c9350', 'invoice', 'invoice-unsubscribed', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-05T04:34:28.928Z\",\"data\":{\"id\":\"invoice-unsubscribed\"}}", "endpointId": "cb0a47f5-8d16-4d40-a575-6579ff979b58", "aggregateId": "invoice-unsubscribed"}', '{"causation-id": "01a2e420-8fc0-74cf-8d82-5b7cb0b32314", "correlation-id": "cb0a47f5-8d16-4d40-a575-6579ff979b58", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"9ad4625f029f88199bc94b9ff0ad4dbd\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-05 04:34:28.945421+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8fe4-76da-969d-5b430be3b966', 'invoice', 'invoice-skipped', 'invoice.paid', '{"id": "invoice-skipped", "tenant": "skipping"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-05 04:34:28.965367+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-8ff4-769b-9c6f-9988c97b24aa', 'invoice', 'invoice-skipped', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-05T04:34:28.965Z\",\"data\":{\"id\":\"invoice-skipped\"}}", "endpointId": "dd372276-f22c-4bd0-b012-19f06588aa36", "aggregateId": "invoice-skipped"}', '{"causation-id": "01a2e420-8fe4-76da-969d-5b430be3b966", "correlation-id": "dd372276-f22c-4bd0-b012-19f06588aa36", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"30a38ac5dd77c3783b536457c6e54b0c\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-05 04:34:28.981039+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9001-75e8-8b45-30fabb46b858', 'invoice', 'invoice-not-skipped', 'invoice.paid', '{"id": "invoice-not-skipped", "tenant": "skipping"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-05 04:34:28.993978+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9017-7458-abf6-d57c9bb3737c', 'invoice', 'invoice-not-skipped', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-05T04:34:28.993Z\",\"data\":{\"id\":\"invoice-not-skipped\"}}", "endpointId": "dd372276-f22c-4bd0-b012-19f06588aa36", "aggregateId": "invoice-not-skipped"}', '{"causation-id": "01a2e420-9001-75e8-8b45-30fabb46b858", "correlation-id": "dd372276-f22c-4bd0-b012-19f06588aa36", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"d661352aff0dec6edb600efb9c30c1bc\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-05 04:34:29.016418+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9024-752c-866e-b1b490deac6b', 'user', 'cause', 'user.registered', '{"id": "cause"}', '{}', 1, NULL, '{open}', '2027-01-05 04:34:29.02904+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9026-7008-95fe-e16ccf35eb59', 'mail', 'untraced', 'mail.requested', '{"id": "untraced"}', '{"causation-id": "foreign", "correlation-id": "foreign", "outbox-sensitive": "[[\"outbox:origin\",\"?\"]]"}', 1, NULL, '{mails}', '2027-01-05 04:34:29.030926+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9027-7224-980f-6865808e7b42', 'report', 'retry-after', 'report.exported', '{"id": "retry-after"}', '{}', 1, NULL, '{reports}', '2027-01-05 04:34:29.031994+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-906d-738c-9399-79b8e8348e54', 'invoice', 'invoice-sealed', 'invoice.paid', '{"id": "invoice-sealed", "tenant": "sealed"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-05 04:34:29.102151+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9081-74be-87ae-8447cf10237e', 'account', 'caused', 'account.opened', '{"id": "caused"}', '{"causation-id": "01a2e420-9024-752c-866e-b1b490deac6b", "correlation-id": "01a2e420-9024-752c-866e-b1b490deac6b", "outbox-sensitive": "[[\"outbox:origin\",\"6f5cee0c82f0c4e18f8055d30033933c\"]]"}', 1, NULL, '{welcome}', '2027-01-05 04:34:29.122006+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9082-71ca-a870-496c51914a58', 'invoice', 'invoice-sealed', 'webhook:invoice.paid', '{"body": "{\"type\":\"invoice.paid\",\"timestamp\":\"2027-01-05T04:34:29.102Z\",\"data\":{\"id\":\"invoice-sealed\"}}", "endpointId": "77fab076-946d-4f6a-b175-46e32a44d48a", "aggregateId": "invoice-sealed"}', '{"causation-id": "01a2e420-906d-738c-9399-79b8e8348e54", "correlation-id": "77fab076-946d-4f6a-b175-46e32a44d48a", "outbox-sensitive": "[[\"body\"],[\"outbox:origin\",\"c64d2b8cee232be39a080511a26d72a5\"]]"}', 1, NULL, '{customer-webhooks}', '2027-01-05 04:34:29.122613+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9092-7649-9f1e-4383a4e946c3', 'mail', 'caused-twice', 'mail.requested', '{"id": "caused-twice"}', '{"causation-id": "01a2e420-9081-74be-87ae-8447cf10237e", "correlation-id": "01a2e420-9024-752c-866e-b1b490deac6b", "outbox-sensitive": "[[\"outbox:origin\",\"6f5cee0c82f0c4e18f8055d30033933c\",\"ca68d4ee486c5ea82044f83a45848208\"]]"}', 1, NULL, '{mails}', '2027-01-05 04:34:29.139932+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9160-772f-a855-a9fca2dee475', 'webhook-endpoint', 'dd372276-f22c-4bd0-b012-19f06588aa36', 'webhook.endpoint-changed', '{"change": "enabled", "sinceMs": 1799123669016, "perSecond": 100, "endpointId": "dd372276-f22c-4bd0-b012-19f06588aa36", "discardSkipped": true}', '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-05 04:34:29.344863+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9163-7738-aa56-ca2684290cec', 'invoice', 'invoice-early', 'invoice.paid', '{"id": "invoice-early", "tenant": "late"}', '{}', 1, NULL, '{customer-webhooks-fan-out}', '2027-01-05 04:34:29.348322+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9166-715f-adf5-c93a5f51f89a', 'refund', 'parsed', 'refund.issued', '{"at": "1970-01-01T00:00:00.000Z", "id": "parsed", "cents": 1250}', '{}', 1, NULL, '{refunds}', '2027-01-05 04:34:29.351723+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9409-728d-9f4c-e03dd66318bd', 'article', 'backfilled', 'article.published', '{"id": "backfilled", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-05 04:34:30.029502+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9411-7715-83ae-95c205b6ca92', 'article', 'backfill-dead', 'article.published', '{"id": "backfill-dead", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-05 04:34:30.034586+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9415-777a-8af0-64b633137ad3', 'article', 'backfill-discarded', 'article.published', '{"id": "backfill-discarded", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-05 04:34:30.038133+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9417-712c-aeb8-ae53f29cf79a', 'article', 'backfill-replayed', 'article.published', '{"id": "backfill-replayed", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-05 04:34:30.040092+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9419-761c-82ba-9e616af6cc3a', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-05 04:34:30.04206+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-941d-735a-9698-06ae7d9a64a3', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, 1, '{site}', '2027-01-05 04:34:30.048458+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9425-7021-abcd-77ab7e0f2d93', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, 2, '{site}', '2027-01-05 04:34:30.055067+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-942a-7197-8bbe-f71be72f7d3f', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 3}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-05 04:34:30.059167+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-942c-755e-a9b5-77c0d5a230e2', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 3}', '{"tenant": "a"}', 1, 3, '{site}', '2027-01-05 04:34:30.063811+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9431-76a5-abfc-5d6f001b041c', 'article', 'interrupted', 'article.liked', '{"id": "interrupted", "to": ["site"], "note": "Größe 😀", "step": 4}', '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-05 04:34:30.065838+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9432-735b-b7f1-bd304568cf9f', 'article', 'interrupted-ordered', 'article.edited', '{"id": "interrupted-ordered", "to": ["site"], "note": "Größe 😀", "step": 4}', '{"tenant": "a"}', 1, 4, '{site}', '2027-01-05 04:34:30.067603+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9434-7578-a629-5a405887c7df', 'article', 'overtaken', 'article.moved', '{"id": "overtaken", "to": ["site"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, 1, '{site}', '2027-01-05 04:34:30.069422+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9436-720e-857e-9ca3529eba5d', 'article', 'overtaken', 'article.moved', '{"id": "overtaken", "to": ["site", "history"], "note": "Größe 😀", "step": 2}', '{"tenant": "a"}', 1, 2, '{site,history}', '2027-01-05 04:34:30.07152+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9438-76b8-a818-52dbc9b6253c', 'article', 'retired-dead', 'article.rewarded', '{"id": "retired-dead", "to": ["loyalty"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{loyalty}', '2027-01-05 04:34:30.072883+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9512-7662-a472-5cf8e5216bc1', 'article', 'retired-pending', 'article.rewarded', '{"id": "retired-pending", "to": ["loyalty"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{loyalty}', '2027-01-05 04:34:30.291399+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-954f-756f-979f-f4302c99e654', 'article', 'unserved', 'article.rewarded', '{"id": "unserved", "to": ["unserved"], "note": "Größe 😀", "step": 1}', '{"tenant": "a"}', 1, NULL, '{unserved}', '2027-01-05 04:34:30.352005+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-97f8-777d-80f2-24fcc868ebdb', 'held-by-replay', 'held-by-replay', 'held-by-replay.changed', '{"id": "held-by-replay"}', '{}', 1, 1, '{registry}', '2027-01-05 04:34:31.037435+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-97f9-7722-846c-2cb38fa5aa04', 'held-by-replay', 'held-by-replay', 'held-by-replay.changed', '{"id": "held-by-replay"}', '{}', 1, 2, '{registry}', '2027-01-05 04:34:31.037607+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-97fa-718f-b251-bc7f6f501b97', 'held-by-replay', 'held-by-replay', 'held-by-replay.changed', '{"id": "held-by-replay"}', '{}', 1, 3, '{registry}', '2027-01-05 04:34:31.037611+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9801-7548-a46f-9eac5c403d56', 'held-by-backfill', 'held-by-backfill', 'held-by-backfill.changed', '{"id": "held-by-backfill"}', '{}', 1, 1, '{registry}', '2027-01-05 04:34:31.043181+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9801-7548-a46f-a27bb03ac107', 'held-by-backfill', 'held-by-backfill', 'held-by-backfill.changed', '{"id": "held-by-backfill"}', '{}', 1, 2, '{registry}', '2027-01-05 04:34:31.043251+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9801-7548-a46f-a49db3bbc5a5', 'held-by-backfill', 'held-by-backfill', 'held-by-backfill.changed', '{"id": "held-by-backfill"}', '{}', 1, 3, '{registry}', '2027-01-05 04:34:31.043255+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9806-75e1-be9a-71f7317c0cf2', 'hold-released', 'hold-released', 'hold-released.changed', '{"id": "hold-released"}', '{}', 1, 1, '{registry}', '2027-01-05 04:34:31.047951+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9806-75e1-be9a-76b89b691a70', 'hold-released', 'hold-released', 'hold-released.changed', '{"id": "hold-released"}', '{}', 1, 2, '{registry}', '2027-01-05 04:34:31.047976+00', NULL);
INSERT INTO public.outbox_event VALUES ('01a2e420-9806-75e1-be9a-7948a718609d', 'hold-released', 'hold-released', 'hold-released.changed', '{"id": "hold-released"}', '{}', 1, 3, '{registry}', '2027-01-05 04:34:31.047979+00', NULL);
INSERT INTO public.outbox_event_dedupe VALUES ('\x47a4d1d93c5ec99ee0f90a4ecdb59925c265e6795fcdb2e4528dd2a9117789d0', '{01a2e420-844a-710c-9eb4-35ac13530841}', '2076-12-23 04:34:25.996309+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x62ff558dfbea0fcbc15d4df50cf8683d7e78a339152b99c9ed6122171cc35367', '{031204bb-1e1b-7e9e-a4c4-47d2bedab0ac}', '2076-12-23 04:34:26.460722+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xcc43204525efd5d4bf6a79938d2c29ae404f9b1ad5c53ec77b2509e453174238', '{}', '2027-01-06 04:34:27.523739+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x8e61391afa977bf8d0596fc12ec39c93a87ddb0767c072fc39e7e3a1d7b2df96', '{}', '2027-01-06 04:34:27.523739+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xe0d23f1cdc491b1bf93bec9ef8f79a6ff478420622fd3c59e04d576ac4b1d6d8', '{01a2e420-8a62-741b-881b-afeb61f4d038}', '2027-02-04 04:34:27.556569+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\xd400f15a188dfeb019deda1f4e87da41ce2bac3b7b730411ac144fd2272498a1', '{}', '2027-01-06 04:34:29.337903+00');
INSERT INTO public.outbox_event_dedupe VALUES ('\x5500552d0837e0f1a48ec9b70e583fba63bd86e2a9d1abfe8c728f96ace435f0', '{}', '2027-01-06 04:34:29.337903+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2e420-8617-779d-8d4e-63fe32973f46', '2020-01-01 00:00:00+00', 1, NULL, NULL, 'order', 'overdue', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "overdue"}', 52, '{"tenant": "a"}', 1, 509298847813569136, '{later}', '2027-01-05 04:34:26.457089+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('031204bb-1e1a-7276-a74e-944454238c3d', '2076-12-23 04:34:26.458802+00', 2, NULL, NULL, 'order', 'future', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "future"}', 51, '{"tenant": "a"}', 1, -2944262585316666550, '{later}', '2027-01-05 04:34:26.458889+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('031204bb-1e1a-7da9-acd7-cbe221536047', '2076-12-23 04:34:26.458802+00', 3, NULL, NULL, 'order', 'future', 'order.later', '{"note": "Größe 😀", "step": 2, "orderId": "future"}', 51, '{"tenant": "a"}', 1, -2944262585316666550, '{later}', '2027-01-05 04:34:26.458904+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('031204bb-1e1b-7e9e-a4c4-47d2bedab0ac', '2076-12-23 04:34:26.460722+00', 4, 'payment:1', '\x62ff558dfbea0fcbc15d4df50cf8683d7e78a339152b99c9ed6122171cc35367', 'order', 'cancelable', 'order.later', '{"note": "Größe 😀", "step": 1, "orderId": "cancelable"}', 55, '{"tenant": "a"}', 1, -976202682046022780, '{later}', '2027-01-05 04:34:26.460823+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2e423-496a-702b-838f-80180133d68c', '2027-01-05 04:37:27.531462+00', 5, 'webhook endpoint d6a4a1c6-504f-4e43-819a-5cbab946f5a3 enabled', NULL, 'webhook-endpoint', 'd6a4a1c6-504f-4e43-819a-5cbab946f5a3', 'webhook.endpoint-changed', '{"change": "enabled", "endpointId": "d6a4a1c6-504f-4e43-819a-5cbab946f5a3"}', 72, '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-05 04:34:27.531592+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('01a2e423-5081-7c7f-893d-04291ae486c0', '2027-01-05 04:37:29.346499+00', 6, 'webhook endpoint dd372276-f22c-4bd0-b012-19f06588aa36 enabled', NULL, 'webhook-endpoint', 'dd372276-f22c-4bd0-b012-19f06588aa36', 'webhook.endpoint-changed', '{"change": "enabled", "sinceMs": 1799123669016, "perSecond": 100, "endpointId": "dd372276-f22c-4bd0-b012-19f06588aa36", "discardSkipped": true}', 134, '{}', 1, NULL, '{customer-webhooks-unsent}', '2027-01-05 04:34:29.346625+00');
INSERT INTO public.outbox_event_scheduled OVERRIDING SYSTEM VALUE VALUES ('031204bb-2d16-731b-8022-150bc453c205', '2076-12-23 04:34:30.295556+00', 8, NULL, NULL, 'article', 'retired-shared', 'article.rewarded', '{"id": "retired-shared", "to": ["site", "loyalty"], "note": "Größe 😀", "step": 1}', 78, '{"tenant": "a"}', 1, NULL, '{site}', '2027-01-05 04:34:30.295647+00');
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
INSERT INTO public.outbox_lane VALUES ('memory', 0, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 1, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 2, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 3, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 4, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 5, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 6, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 7, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 8, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 9, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 10, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 11, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 12, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 13, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 14, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 15, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 16, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 17, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 18, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 19, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 20, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 21, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 22, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 23, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 24, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 25, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 26, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 27, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 28, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 29, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 30, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('memory', 31, 'shared', '2027-01-05 04:35:24.965121+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('chained', 0, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 1, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 2, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 3, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 4, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 5, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 6, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 7, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 8, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 9, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 10, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 11, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 12, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 13, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 14, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 15, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 16, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 17, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 18, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 19, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 20, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 21, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 22, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 23, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 24, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 25, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 26, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 27, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 28, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 29, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 30, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('chained', 31, 'shared', '2027-01-05 04:35:26.04777+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('audited', 0, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 1, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 2, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 3, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 4, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 5, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 6, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 7, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 8, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 9, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 10, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 11, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 12, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 13, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 14, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 15, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 16, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 17, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 18, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 19, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 20, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 21, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 22, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 23, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 24, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('prices', 24, NULL, NULL, 0, 0, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 25, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 26, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 27, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 28, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 29, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 30, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('audited', 31, 'shared', '2027-01-05 04:35:27.340392+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('site', 0, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 1, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 2, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 3, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 4, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 5, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 6, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 7, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 8, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 9, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 10, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 11, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 12, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 13, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 14, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 15, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 16, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 17, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 18, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 19, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 20, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 21, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 22, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 23, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 24, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 25, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 26, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 27, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 28, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 29, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 30, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('site', 31, 'shared', '2027-01-05 04:35:30.155845+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 0, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 1, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 2, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 3, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 4, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 5, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 6, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 7, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 8, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 9, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 10, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 11, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 12, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 13, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 14, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 15, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 16, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('history', 17, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 18, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 19, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 20, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 21, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 22, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 23, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 24, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 25, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 26, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 27, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 28, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 29, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 30, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('history', 31, 'shared', '2027-01-05 04:35:30.157507+00', -1, 1, '1970-01-01 00:00:00+00');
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
INSERT INTO public.outbox_lane VALUES ('registry', 0, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 1, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 2, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 3, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 4, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 5, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 6, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 7, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 8, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 9, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 10, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 11, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 12, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 13, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 14, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 15, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 16, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 17, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 18, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 19, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 20, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 21, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 22, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 23, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 24, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 25, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 26, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 27, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 28, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 29, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 30, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('registry', 31, 'shared', '2027-01-05 04:35:31.091673+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 0, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 1, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 2, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 3, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 4, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 5, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 6, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 7, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 8, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 9, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 10, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 11, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 12, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 13, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 14, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 15, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 16, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 17, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 18, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 19, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 20, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 21, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 22, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 23, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 24, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 25, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 26, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 27, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 28, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 29, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 30, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_lane VALUES ('mirror', 31, 'shared', '2027-01-05 04:35:32.179733+00', -1, 1, '1970-01-01 00:00:00+00');
INSERT INTO public.outbox_schema_version VALUES ('inbox', 3, 1, '2027-01-05 04:34:24.818365+00');
INSERT INTO public.outbox_schema_version VALUES ('outbox', 7, 1, '2027-01-05 04:34:24.899384+00');
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e420-89a4-7455-ac2a-2e31633bb990', '"public"."outbox_event"', '[{"atMs": 1799123667400, "status": 204, "durationMs": 13}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e420-89ad-7032-a943-5f2ab9b86788', '"public"."outbox_event"', '[{"atMs": 1799123667400, "number": 1, "reason": "status", "status": 410, "durationMs": 15}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e420-89b6-7793-819d-5bbf2eefc5b0', '"public"."outbox_event"', '[{"atMs": 1799123667400, "number": 1, "reason": "status", "status": 500, "durationMs": 17}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e420-8dd4-7658-aaac-bb4ce9319445', '"public"."outbox_event"', '[{"atMs": 1799123668450, "number": 1, "reason": "status", "status": 401, "response": "Größe 😀 [masked]", "durationMs": 12}, {"atMs": 1799123668589, "status": 204, "durationMs": 1}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e420-8e8d-744b-981b-df5ce0493499', '"public"."outbox_event"', '[{"atMs": 1799123668629, "number": 1, "reason": "status", "status": 400, "durationMs": 1}, {"atMs": 1799123668697, "number": 1, "reason": "status", "status": 400, "durationMs": 1}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e420-8f09-734b-ae0d-bdd125732058', '"public"."outbox_event"', '[{"atMs": 1799123668754, "number": 1, "reason": "status", "status": 400, "durationMs": 1}, {"atMs": 1799123668815, "number": 1, "reason": "status", "status": 400, "durationMs": 1}, {"atMs": 1799123668882, "status": 204, "durationMs": 1}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e420-8fb2-747e-b3ec-b2e7f1b396f9', '"public"."outbox_event"', '[{"atMs": 1799123668922, "status": 204, "durationMs": 1}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e420-9082-71ca-a870-496c51914a58', '"public"."outbox_event"', '[{"atMs": 1799123669131, "reason": "sender"}]', false);
INSERT INTO public.outbox_webhook_attempt VALUES ('01a2e420-8fd0-7605-88e7-e57fe89c9350', '"public"."outbox_event"', '[{"atMs": 1799123668951, "number": 1, "reason": "status", "status": 400, "durationMs": 1}]', true);
INSERT INTO public.outbox_webhook_endpoint VALUES ('41435028-dfb7-43e1-a77c-33cc6fbbb88f', 'rotated', 'http://127.0.0.1:45943/rotated', '{invoice.paid}', '[{"sealed": "gBgCeapzpIgkj+JX.DO4Baix0WvgsrhOCL5IAbJZtEYhlFX4CLVhs9fi2SYzIbr6x/vOJBI5M4caL9sBc3oA=.V1qvmXXTwUKzaRx+wy7JQQ=="}, {"sealed": "dzKpwQPBCdLGUPMj.pm5DncfFKxFE9U/5/A6I22mdcxCr8hv4E1QOpyVn+LVxBd+Oyk2hFwdhwMeZxATWqp8=.3aPmYbiPXCf+J4zm34UXAw==", "expiresAtMs": 3375923667282}]', '2027-01-05 04:34:27.261534+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-05 04:34:27.261393+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('e2d77d57-6037-4e84-812a-c598ce8a33f8', 'disabled', 'http://127.0.0.1:45943/disabled', NULL, '[{"sealed": "gt4iz4xVq1clxQym.hSborOZzn69p0bOp+MNQev3CftmTBOItUoSf71IgCVK+pdwCXRDg7sm75jhMwHginXk=.xJstgCQCrxuG8BnGGCd6qw=="}]', '2027-01-05 04:34:27.270319+00', NULL, NULL, '2027-01-05 04:34:27.285091+00', 'manual', NULL, NULL, '2027-01-05 04:34:27.270231+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('71f44c8b-f5ae-493a-9e80-2fc9ba7616e0', 'failing', 'http://127.0.0.1:45943/failing', NULL, '[{"sealed": "Wa65GyIlZlo8Ou3x.vL8f0GHicnBaYddEaEMF1KTmAIJ/jOgJS/kjTjsxnbl5NJ76GbGGKvNlIjAiRYknKmc=.BTXtA8vGwB15mpeeCW5bsg=="}]', '2027-01-05 04:34:27.276922+00', '2027-01-05 04:34:27.419255+00', '2027-01-05 04:34:27.419255+00', NULL, NULL, NULL, NULL, '2027-01-05 04:34:27.276863+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('93556eb1-e518-4f0f-8ecd-8e3090b4bd3f', 'gone', 'http://127.0.0.1:45943/gone', NULL, '[{"sealed": "akoIEsMnjbwdj4qL.qhIQxoDtKYght+OylFbOgcJ+YbVi1IyC7Oxlnu3e+f8/StD7Gh3TrAANp0lzZgDX7K4=.D1/6g8TkdJg+9ZwKR1dEKQ=="}]', '2027-01-05 04:34:27.279463+00', NULL, NULL, '2027-01-05 04:34:27.418052+00', 'gone', NULL, NULL, '2027-01-05 04:34:27.2794+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('d6a4a1c6-504f-4e43-819a-5cbab946f5a3', 'enabled', 'http://127.0.0.1:45943/enabled', NULL, '[{"sealed": "W/0sAaeJyhZcPi3H.eRnaBMEa1z5/Zm1/qxeIs3rHxP03vvq36HE/hsxrfjUIocOtaeI9dDBgmc1JE8qkQGc=.cXkxtO/S5rprW1wqzajvDg=="}]', '2027-01-05 04:34:27.274356+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-05 04:34:27.274295+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('e4c77ad4-a561-4ca6-95ba-407a30fd76fc', 'logged', 'http://127.0.0.1:36301/logged', NULL, '[{"sealed": "mEVrMJTl7Ai9IHd0.nOYmygjIM80dUmpX10PQFG10zguDOwSYzoW7YG3hYqlncbzMJ91a5EmBv6nZOo3PbqQ=.1vZjiHR/tpbDwXzXRI23Lg=="}]', '2027-01-05 04:34:28.344349+00', NULL, '2027-01-05 04:34:28.470632+00', NULL, NULL, 'Größe 😀', '{"names": ["x-api-key"], "sealed": "IG0G/yHx9Y67FFGA.iNmLGaEZr5PQgrspgudL3zsXSnfXLN2NoSFTyoIOiSDmC2A=.Zb3g5RQZIS6CujKL8vZxww=="}', '2027-01-05 04:34:28.344258+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('0e5eede2-a106-4988-8eee-cafafc9dc84a', 'reported', 'http://127.0.0.1:36301/reported', NULL, '[{"sealed": "lyk3Bjt2UH3PVLTR.mC49YIV2GzFMHC8mpIfCxggEJmZndemOC73cYU2FNjbnWkmn84RRFc7uruvLRWO9Y98=.tu1g9joGJp7sEy11SKoNHw=="}]', '2027-01-05 04:34:28.60347+00', '2027-01-05 02:34:28.642517+00', '2027-01-05 04:34:28.698918+00', NULL, NULL, NULL, NULL, '2027-01-05 04:34:28.603375+00', '2027-01-05 04:34:28.700496+00');
INSERT INTO public.outbox_webhook_endpoint VALUES ('8eab0ab3-3869-44df-b392-1f9ef062de4f', 'mended', 'http://127.0.0.1:36301/mended', NULL, '[{"sealed": "fZ8/m+18/HqF+ZNZ.HqbuQrn/C81Dl9I7eyv55YKsKku2k7Ua+423I2j96SrZdk9dJoyvwNRagHqRbBtp2C0=.dBVoAHK/k02hUOEo6NMRBQ=="}]', '2027-01-05 04:34:28.728106+00', NULL, '2027-01-05 04:34:28.816897+00', NULL, NULL, NULL, NULL, '2027-01-05 04:34:28.728018+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('80333d8c-2c74-407d-97dd-340d995abc70', 'resent', 'http://127.0.0.1:36301/resent', NULL, '[{"sealed": "ejhadac+APopktWQ.vTl80bY/wn5soJPL41kWHf6OIrfsKS1bL36rrY850xEelosrik/qGYGWyPLRbntRj1Y=.O/J3CnGBpXVtF0eAqhMPrg=="}]', '2027-01-05 04:34:28.898145+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-05 04:34:28.898051+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('cb0a47f5-8d16-4d40-a575-6579ff979b58', 'unsubscribed', 'http://127.0.0.1:36301/unsubscribed', '{invoice.voided}', '[{"sealed": "CrU3MUJ5zEM5Zw3y.HKYe7/gt1qKYxwoq63JIJ/uFDzSVEhpZVlSGG/rGfRHOIbV5QyE6mTQxr3tujgf4cKk=.20W1qKJoCo9W5dvH9zzbNA=="}]', '2027-01-05 04:34:28.92656+00', '2027-01-05 04:34:28.952963+00', '2027-01-05 04:34:28.952963+00', NULL, NULL, NULL, NULL, '2027-01-05 04:34:28.926464+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('77fab076-946d-4f6a-b175-46e32a44d48a', 'sealed', 'http://127.0.0.1:36301/sealed', NULL, '[{"sealed": "E2rjGX5Hk4Rc3F9O.55VEZV7uYFpExLcjEx8Pvojrx6mZzjOq8CGAx8cLUMH7QhMOV0b/DfbQaoXe6Wme0Ng=.gc9eRuPHAr202IwTPwbR3g=="}]', '2027-01-05 04:34:29.097054+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-05 04:34:29.096985+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('dd372276-f22c-4bd0-b012-19f06588aa36', 'skipping', 'http://127.0.0.1:36301/skipping', NULL, '[{"sealed": "YV5oaM4Z0wwdOLqW.VrWq5d1ZDCd/F9YVAIBrtmgc1hFs6ieWzlE4QBPhXw4DLhA+Y+Q27BOgCb1TtrT9+jo=.ngjilT9yvZoUtcFb8wJxaA=="}]', '2027-01-05 04:34:28.961787+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-05 04:34:28.961742+00', NULL);
INSERT INTO public.outbox_webhook_endpoint VALUES ('2696cd90-2ef1-4625-838b-63b47834df3a', 'late', 'http://127.0.0.1:36301/late', NULL, '[{"sealed": "CqDps5LvNQBeNPyM.b/mnBObizk6b4xC1RJoZBtrqxICuSyG1hfJdTeU+1BonWyEt19L8L2+4o2S+JwrBHb8=.opyehVy3sghhJmBocc+UBQ=="}]', '2027-01-05 04:34:29.349266+00', NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-05 04:34:29.349218+00', NULL);
INSERT INTO public.processed_events VALUES ('shipping', 'processed', 'order.placed', '\xdd72bda3798c8bfe267a8df79bef035e7988b960303ff6131f417d74bc9c6bbf', '42', '2027-01-05 04:34:25.272555+00', NULL);
INSERT INTO public.processed_events VALUES ('billing', 'fifth', 'order.step', '\xc65546df09dafe5a239d43e0fd403b54fcae46746ff818f72f73dc5c9f3ffe95', NULL, '2027-01-05 04:34:26.46331+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e420-8940-7780-b742-26dc1b8bfae6', 'invoice.paid', '\x69b38f4d33cb1d221f29d5212ec6dac884b8fd46eb0ee5c12cbe34a107fa5023', NULL, '2027-01-05 04:34:27.359643+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e420-8948-7197-b463-da8b51ebac8b', 'invoice.paid', '\xfe8cafe999b59dcebe6e555fe61917db95de51325f959a1677234f7db43cc87f', NULL, '2027-01-05 04:34:27.359683+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e420-8950-717f-926a-c3c71149d973', 'invoice.paid', '\xe2efd696edfcec2dec718d70f373e1520a5c017102d7dbaa3830b78599cf1cbd', NULL, '2027-01-05 04:34:27.369977+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e420-894b-765c-9acd-a93f1e805d69', 'invoice.paid', '\xfea0a0a4b291fbb89b1db9922ef4babc685a2599b04d09ed6a880159357dd47f', NULL, '2027-01-05 04:34:27.378969+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e420-894d-771b-9ee2-c94a675743b3', 'invoice.paid', '\x9eacafff3c4cce56315c4423d26e245bdf74b3b5479f37cd69b82d5cf7f636d7', NULL, '2027-01-05 04:34:27.380793+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e420-8d7b-716a-843e-fa0131f443d7', 'invoice.paid', '\x0756546c0727cdb04e2facfa5b9042a8b187b5bfe8ef0ccb0b97c35f6482321a', NULL, '2027-01-05 04:34:28.432138+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e420-8e7c-70f9-beb6-c4596d01e797', 'invoice.paid', '\x9e7429d08a0d70d117d4bdb0a976d9611ae9afc54af4d484d3813fb77d2c129e', NULL, '2027-01-05 04:34:28.617356+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e420-8efa-77b1-a1bf-8dc7b6c3ea42', 'invoice.paid', '\x7a0c09feb08177e1e4a34954c91051e37dc9e255236b59b0c519fe2f5e7b7d55', NULL, '2027-01-05 04:34:28.743371+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e420-8fa3-702c-91a4-19d49486889d', 'invoice.paid', '\xc974edf3258e082eb52d1625561e7602160736ad7907938397bfe798df03a228', NULL, '2027-01-05 04:34:28.912511+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e420-8fc0-74cf-8d82-5b7cb0b32314', 'invoice.paid', '\xc87617fb9ec90dc52f96442f0a230ba4bb7517f495d7e6c929f53355fef87e5a', NULL, '2027-01-05 04:34:28.943472+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e420-8fe4-76da-969d-5b430be3b966', 'invoice.paid', '\xcae0c2eed1ca86822855dc363655c2e8dc6509e1cc1b9ad8b1b23d7006a6b1fd', NULL, '2027-01-05 04:34:28.976853+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e420-9001-75e8-8b45-30fabb46b858', 'invoice.paid', '\xf32dafd260563413fab7a17b1343e4e9fef8e7b920b5ebfd7eba11daab1edf01', NULL, '2027-01-05 04:34:29.012445+00', NULL);
INSERT INTO public.processed_events VALUES ('import', 'foreign', 'user.imported', '\x450e62f7c74f787dab6240759c2d183b563326a662c9b7845fd085f40de84607', NULL, '2027-01-05 04:34:29.029967+00', NULL);
INSERT INTO public.processed_events VALUES ('customer-webhooks-fan-out', '01a2e420-906d-738c-9399-79b8e8348e54', 'invoice.paid', '\x2c208a407d10970cb60eb965d1fb7cb8a0caf91e483bf00821090acb58ec7727', NULL, '2027-01-05 04:34:29.118582+00', NULL);
INSERT INTO public.processed_events VALUES ('open', '01a2e420-9024-752c-866e-b1b490deac6b', 'user.registered', '\x4446dfaa755814dde82c5ce61c8a22132dc26bcf1c1c1138ecb43635d12de01c', NULL, '2027-01-05 04:34:29.118946+00', NULL);
INSERT INTO public.processed_events VALUES ('welcome', '01a2e420-9081-74be-87ae-8447cf10237e', 'account.opened', '\xe400d9e525550e792d97a99498b25a0e4db268d4b003512a7021cd1151e2582e', NULL, '2027-01-05 04:34:29.138182+00', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (1, 'shipping', 'failing', 'order.placed', 1, 'the handler failed', '2027-01-05 04:34:25.338864+00', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (2, 'shipping', 'parked', 'order.placed', 1, 'the handler failed', '2027-01-05 04:34:25.340113+00', '2027-01-05 04:34:25.340113+00', 'a queue', '', '{}', '\x7b227370656376657273696f6e223a22312e30222c226964223a227061726b6564222c22736f75726365223a222f6f222c2274797065223a226f726465722e706c61636564222c2264617461223a7b226f726465724964223a2230313938633064652d303030302d373030302d383030302d303030303030303030303031222c22616d6f756e7443656e7473223a3130307d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (3, 'billing', 'deferred', 'order.placed', 0, 'the handler failed', '2027-01-05 04:34:26.529399+00', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (5, 'billing', 'binary', 'order.placed', 1, 'the handler failed', '2027-01-05 04:34:26.533908+00', '2027-01-05 04:34:26.533908+00', 'a queue', 'application/octet-stream', '{"tenant": "Größe"}', '\x00ff', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (6, 'partner', 'uncommitted', 'signed', 1, 'TransactionNotCommittedError [OUTBOX_TRANSACTION_NOT_COMMITTED]: event uncommitted was acknowledged and then rolled back. Redrive it, or send it again. Exclude the route from that middleware, and use "aroundHandler" for its settings.: caused by Error: rolled back', '2027-01-05 04:34:29.184232+00', '2027-01-05 04:34:29.184232+00', 'HTTP route Partner.receive', 'application/json', '{}', '\x7b226576656e74223a7b226964223a22756e636f6d6d6974746564222c22736f75726365223a2248545450222c2274797065223a227369676e6564222c227061796c6f6164223a7b226964223a22756e636f6d6d6974746564222c226e6f7465223a224772c3b6c39f6520f09f9880227d2c2268656164657273223a7b7d2c2276657273696f6e223a317d2c2273657474696e6773223a7b226170702e74656e616e74223a226e6f727468227d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (7, 'ocr', 'with-headers', 'document.scanned', 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2611 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-05 04:34:33.013471+00', '2027-01-05 04:34:33.013471+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/json', '{"cloudEvents_id": "with-headers", "cloudEvents_type": "document.scanned", "cloudEvents_source": "/scanner", "cloudEvents_specversion": "1.0"}', '\x7b2274657874223a224772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f988020227d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (8, 'preview', 'with-headers', 'document.scanned', 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2611 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-05 04:34:33.019913+00', '2027-01-05 04:34:33.019913+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/json', '{"cloudEvents_id": "with-headers", "cloudEvents_type": "document.scanned", "cloudEvents_source": "/scanner", "cloudEvents_specversion": "1.0"}', '\x7b2274657874223a224772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f988020227d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (9, 'ocr', 'sha256:a723d5567f42c2885fcac175096070c73ef15af375a8b31704158a778e6cfbdd', NULL, 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2709 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-05 04:34:33.02386+00', '2027-01-05 04:34:33.02386+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/cloudevents+json', '{}', '\x7b227370656376657273696f6e223a22312e30222c226964223a22776974686f75742d68656164657273222c22736f75726365223a222f7363616e6e6572222c2274797065223a22646f63756d656e742e7363616e6e6564222c2264617461223a7b2274657874223a224772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f988020227d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (10, 'preview', 'sha256:a723d5567f42c2885fcac175096070c73ef15af375a8b31704158a778e6cfbdd', NULL, 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2709 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-05 04:34:33.024081+00', '2027-01-05 04:34:33.024081+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/cloudevents+json', '{}', '\x7b227370656376657273696f6e223a22312e30222c226964223a22776974686f75742d68656164657273222c22736f75726365223a222f7363616e6e6572222c2274797065223a22646f63756d656e742e7363616e6e6564222c2264617461223a7b2274657874223a224772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f9880204772c3b6c39f6520f09f988020227d7d', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (12, 'ocr', 'not-json', 'document.scanned', 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2048 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-05 04:34:33.027631+00', '2027-01-05 04:34:33.027631+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/json', '{"cloudEvents_id": "not-json", "cloudEvents_type": "document.scanned", "cloudEvents_source": "/scanner", "cloudEvents_specversion": "1.0"}', '\x00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff', NULL);
INSERT INTO public.processed_events_failed OVERRIDING SYSTEM VALUE VALUES (11, 'preview', 'not-json', 'document.scanned', 1, 'InboxRefusedError [INBOX_REFUSED]: the message has 2048 bytes, but Nest''s "maxMessageSize" is 1024. A redrive decodes the message without that limit.', '2027-01-05 04:34:33.027631+00', '2027-01-05 04:34:33.027631+00', 'RabbitMQ exchange "", routing key "outbox-release-fixture"', 'application/json', '{"cloudEvents_id": "not-json", "cloudEvents_type": "document.scanned", "cloudEvents_source": "/scanner", "cloudEvents_specversion": "1.0"}', '\x00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff', NULL);
INSERT INTO public.processed_events_operation OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-05 04:34:26.532251+00', 'operator', 'inbox-discard', 'fixture', '{"consumers": ["billing"], "messageIds": ["discarded"]}', 1);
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
