export { notifyDestinations, wakeUpChannel } from './wake-up-channel.js';
export { WakeUpListener, type WakeUpListenerEvents, type WakeUpListenerTimes } from './wake-up-listener.js';
