using Broadsheet.Contracts;
using Broadsheet.Hosting.Outside;

namespace Broadsheet.Clients.Audience;

/// <summary>Gives Audience its relay and its Stripe account. No endpoint returns a secret.</summary>
public sealed class ConnectionClient(IHttpClientFactory clients, TimeProvider time)
    : ServiceClient(clients, time, nameof(AudienceClient), AudienceClient.Unavailable)
{
    public const string Root = AudienceClient.Root + "/connections";

    public Task<Problem?> SaveRelayAsync(SavedConnection relay) =>
        ExecuteAsync(new(HttpMethod.Put, $"{Root}/relay", relay), default);

    public Task<Result<StripeState>> ReadStripeAsync() =>
        SendAsync<StripeState>(new(HttpMethod.Get, $"{Root}/stripe") { Timeout = TimeSpan.FromSeconds(5) }, default);

    public Task<Result<StripeState>> ConnectStripeAsync(StripeOrder order) =>
        PostAsync<StripeState>($"{Root}/stripe", order, default);

    public Task<Result<StripeState>> DisconnectStripeAsync() =>
        SendAsync<StripeState>(new(HttpMethod.Delete, $"{Root}/stripe"), default);
}
