export interface PlacedOrder {
  readonly id: string;
}

/** Talks to the orders application as any customer would. */
export class OrdersClient {
  constructor(private readonly url: string) {}

  place(number: number, customerId?: string): Promise<PlacedOrder> {
    const skus = ['TEA-GREEN', 'TEA-BLACK', 'CUP-BLUE'];
    return this.post('/orders', {
      sku: skus[number % skus.length],
      quantity: 1 + (number % 3),
      amountCents: 1250,
      customerId,
    });
  }

  async pay(order: PlacedOrder): Promise<void> {
    await this.post(`/orders/${order.id}/pay`, {});
  }

  async cancel(order: PlacedOrder, reason: string): Promise<void> {
    await this.post(`/orders/${order.id}/cancel`, { reason });
  }

  registerEndpoint(customerId: string, url: string): Promise<{ readonly secret: string }> {
    return this.post(`/customers/${customerId}/webhooks`, { url });
  }

  private async post<Result>(path: string, body: object): Promise<Result> {
    const response = await fetch(`${this.url}${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
    if (!response.ok) throw new Error(`POST ${path} returned ${response.status}: ${await response.text()}`);
    return (await response.json()) as Result; // the path determines it
  }
}
