import { Controller, Injectable, Post } from '@nestjs/common';
import { ExternalContextCreator } from '@nestjs/core';
import { Inbox } from 'nestjs-transactional-outbox';
import { expect, it, onTestFinished } from 'vitest';
import { startInboxApp } from './inbox-app.js';

@Controller()
class Events {
  @Inbox('shipping')
  @Post('events')
  receive(): string {
    return 'received';
  }
}

@Injectable()
class Jobs {
  run(job: unknown): unknown {
    return job;
  }
}

it('InboxModule does not affect a method that another library calls through ExternalContextCreator', async () => {
  const { app, close } = await startInboxApp({ controllers: [Events], providers: [Jobs] });
  onTestFinished(close);
  const jobs = app.get(Jobs);
  const run = app.get(ExternalContextCreator).create(jobs, jobs.run, 'run');
  expect(await run('job')).toBe('job');
});
