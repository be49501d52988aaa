namespace Broadsheet.Hosting.Senders;

/// <summary>Lets a client for outside servers only read during a <see cref="SendingHold"/>.</summary>
public sealed class HoldHandler(SendingHold? hold) : DelegatingHandler
{
    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var isRead = request.Method == HttpMethod.Get || request.Method == HttpMethod.Head;
        if (!isRead && hold is { IsOn: true })
            throw new HoldException();
        return base.SendAsync(request, cancellationToken);
    }
}
