-- inbox 1: processed-events
begin;
select pg_advisory_xact_lock(hashtextextended('"public"."outbox_schema_version"', 0));
do 'begin
  if to_regnamespace(''"public"'') is null then
    create schema "public";
  end if;
end';
create table if not exists "public"."outbox_schema_version" (
  component text primary key,
  version integer not null,
  compatible_from integer not null,
  migrated_at timestamptz not null default clock_timestamp()
);
create table "public"."processed_events" (
  consumer_name varchar(100) collate "C" not null,
  event_id varchar(255) collate "C" not null,
  event_type varchar(255) not null,
  content_digest bytea not null,
  result jsonb,
  processed_at timestamptz not null default clock_timestamp(),
  primary key (consumer_name, event_id)
);
create index "processed_events_processed_at" on "public"."processed_events" (processed_at);
create table "public"."processed_events_failed" (
  id bigint generated always as identity primary key,
  consumer_name varchar(100) collate "C" not null,
  message_id varchar(255) collate "C" not null,
  event_type varchar(255),
  attempts integer not null default 1,
  last_error text not null,
  failed_at timestamptz not null default clock_timestamp(),
  parked_at timestamptz,
  source text,
  content_type text,
  headers jsonb,
  body bytea,
  unique (consumer_name, message_id)
);
create index "processed_events_failed_at" on "public"."processed_events_failed" (failed_at);
insert into "public"."outbox_schema_version" (component, version, compatible_from) values ('inbox', 1, 1)
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = clock_timestamp();
commit;
-- inbox 2: applied-sequences
begin;
select pg_advisory_xact_lock(hashtextextended('"public"."outbox_schema_version"', 0));
do 'begin
  if to_regnamespace(''"public"'') is null then
    create schema "public";
  end if;
end';
create table if not exists "public"."outbox_schema_version" (
  component text primary key,
  version integer not null,
  compatible_from integer not null,
  migrated_at timestamptz not null default clock_timestamp()
);
create table "public"."processed_events_sequence" (
  consumer_name text collate "C" not null,
  aggregate_digest bytea not null,
  sequence text collate "C" not null,
  primary key (consumer_name, aggregate_digest)
);
create table "public"."processed_events_operation" (
  id integer generated always as identity primary key,
  at timestamptz not null default clock_timestamp(),
  actor text not null,
  action text not null,
  reason text not null,
  details jsonb not null,
  affected integer not null
);
insert into "public"."outbox_schema_version" (component, version, compatible_from) values ('inbox', 2, 1)
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = clock_timestamp();
commit;
