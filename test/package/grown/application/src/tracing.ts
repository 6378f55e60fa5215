process.once('SIGTERM', () => {
  console.log('Flushing traces');
});
