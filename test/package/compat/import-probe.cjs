// Runs in an application's folder, and prints CPU times in milliseconds.

const common = cpuTimeOf('@nestjs/common');
cpuTimeOf('@nestjs/core', 'typeorm', 'pg', 'class-validator', 'class-transformer');
const library = cpuTimeOf('nestjs-transactional-outbox');
process.stdout.write(JSON.stringify({ common, library }));

function cpuTimeOf(...names) {
  const start = process.cpuUsage();
  for (const name of names) require(name);
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1000;
}
