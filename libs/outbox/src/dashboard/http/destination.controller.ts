import { Body, ConflictException, Post, Req, Res } from '@nestjs/common';
import { ApiController, CHANGE, Fields } from './api-controller.js';

export class DestinationController extends ApiController {
  @Post('pause')
  async pause(@Body() body: unknown, @Req() request: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.of(body, ['destination', ...CHANGE]);
    const destination = fields.requiredText('destination', 100);
    const isPaused = await this.services.destinations.pause(destination, this.operator.changeOf(request, fields));
    if (!isPaused) throw new ConflictException(`"${destination}" is already paused.`);
    this.replies.json(response, { count: 1 });
  }

  @Post('resume')
  async resume(@Body() body: unknown, @Req() request: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.of(body, ['destination', ...CHANGE]);
    const destination = fields.requiredText('destination', 100);
    const isResumed = await this.services.destinations.resume(destination, this.operator.changeOf(request, fields));
    if (!isResumed) throw new ConflictException(`"${destination}" is not paused.`);
    this.replies.json(response, { count: 1 });
  }
}
