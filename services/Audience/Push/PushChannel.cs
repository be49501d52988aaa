using System.Net;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Hosting;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Lib.Net.Http.WebPush;
using Lib.Net.Http.WebPush.Authentication;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Push;

/// <summary>Sends notifications through the browsers' push services. Their URLs are strangers' input.</summary>
internal sealed class PushChannel(
    DocumentCollection<Device> devices,
    VapidKeys keys,
    IOptions<AudienceOptions> options,
    IOptions<SiteOptions> site,
    TimeProvider time
) : IChannel, IDisposable
{
    // A message has at most 3,993 bytes (RFC 8291, section 4), and JSON may need six for a character.
    private const int MaxTitle = ArticleAlert.MaxTitle;
    private const int MaxText = ArticleAlert.MaxText;

    private const int PageSize = 500;

    // A device that is off for longer does not need the news any more.
    private static readonly TimeSpan TimeToLive = TimeSpan.FromHours(4);

    private readonly HttpClient http = CreateClient(options.Value);
    private Lazy<Task<VapidAuthentication>>? authentication;
    private VapidTokenCache? tokens;

    public bool IsPush => true;

    public int Concurrency => 32;

    public string? TokenPlaceholder => null;

    private int Today =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(time.Now(), site.Value.FindZone()).Date).DayNumber;

    public Task<long> CountAsync(Sending sending, CancellationToken cancellation) =>
        devices.CountAsync(new() { IsScan = true }, cancellation);

    public async Task<(List<SendingCandidate> Candidates, string? Last)> ListAsync(
        Sending sending,
        int limit,
        CancellationToken cancellation
    )
    {
        DocumentQuery<Device> next = new(Device.ById.GreaterThan(sending.Cursor)) { Limit = limit };
        var page = await devices.ListAsync(next, cancellation);
        return (
            [.. page.Where(device => Wants(device, sending)).Select(device => new SendingCandidate(device.Id))],
            page is [.., var last] ? last.Id : null
        );
    }

    /// <summary>All devices that want a sending, by push service.</summary>
    public async Task<ILookup<string, SendingCandidate>> ListByServiceAsync(
        Sending sending,
        CancellationToken cancellation
    ) =>
        await devices
            .ScanPagesAsync(cancellation)
            .Where(device => Wants(device, sending))
            .ToLookupAsync(
                device => device.GetService(),
                device => new SendingCandidate(device.Id),
                cancellationToken: cancellation
            );

    /// <summary>The number of devices that want a sending, and did not want an earlier one.</summary>
    public async Task<long> CountFurtherAsync(Sending sending, Sending? earlier, CancellationToken cancellation) =>
        await devices
            .ScanPagesAsync(cancellation)
            .LongCountAsync(
                device => Wants(device, sending) && (earlier is null || !Wants(device, earlier)),
                cancellation
            );

    /// <summary>Groups some devices by push service. Those that have left have the empty one.</summary>
    public async Task<ILookup<string, SendingCandidate>> GroupByServiceAsync(
        List<string> ids,
        CancellationToken cancellation
    )
    {
        var services = new Dictionary<string, string>();
        foreach (var page in ids.Chunk(PageSize))
        foreach (var (id, device) in await devices.FindAllAsync(page, cancellation))
            services[id] = device.GetService();
        return ids.ToLookup(id => services.GetValueOrDefault(id, ""), id => new SendingCandidate(id));
    }

    public async Task<Addressee?> FindAsync(Sending sending, SendingCandidate candidate, CancellationToken cancellation)
    {
        if (await devices.FindAsync(candidate.Id, cancellation) is not { } device || !Wants(device, sending))
            return null;
        var signer = await LazyInitializer.EnsureInitialized(ref authentication, () => new(AuthenticateAsync)).Value;
        return new(sending.ListArticleIds()[..1], (message, limit) =>
            SendAsync(sending, device, message, signer, limit)
        )
        {
            SkipReason = FindSkipReason(device, sending),
        };
    }

    public async Task CloseAsync()
    {
        if (Interlocked.Exchange(ref authentication, null) is { Value.IsCompletedSuccessfully: true } used)
            (await used.Value).Dispose();
    }

    public void Dispose() => http.Dispose();

    private static HttpClient CreateClient(AudienceOptions options)
    {
        List<IPNetwork> allowed =
        [
            .. options.AllowedNetworks.Where(network => network.Length > 0).Select(IPNetwork.Parse),
        ];
        var connector = new SsrfGuardedConnector();
        return new(
            new SocketsHttpHandler
            {
                AllowAutoRedirect = false,
                UseCookies = false,
                UseProxy = false,
                // A trace would have the endpoint, which identifies a reader.
                ActivityHeadersPropagator = null,
                ConnectTimeout = TimeSpan.FromSeconds(5),
                PooledConnectionLifetime = TimeSpan.FromMinutes(10),
                ConnectCallback = (context, cancellation) =>
                    connector.ConnectAsync(context.DnsEndPoint, allowed, cancellation),
            }
        )
        {
            Timeout = TimeSpan.FromSeconds(10),
            MaxResponseContentBufferSize = 16 * 1024,
        };
    }

    private static string Shorten(string text, int length) =>
        text.Length <= length ? text : text[..(char.IsHighSurrogate(text[length - 1]) ? length - 1 : length)] + "…";

    private async Task<VapidAuthentication> AuthenticateAsync()
    {
        var key = await keys.GetAsync();
        // A restore replaces the key.
        if (tokens?.PublicKey != key.PublicKey)
            tokens = new(key.PublicKey);
        // RFC 8292 allows only https and mailto here.
        return new(key.PublicKey, key.PrivateKey)
        {
            Subject = "https://" + new Uri(site.Value.Address).IdnHost,
            TokenCache = tokens,
        };
    }

    private bool Wants(Device device, Sending sending)
    {
        if (sending.Kind == MessageKind.Correction)
            return true;
        var isAlert = sending.IsBreaking && device.WantsBreaking;
        return device.Changed <= sending.Due
            && site.Value.GetEditionLanguage(device.Language) == sending.Language
            && (isAlert || ChosenSections.Include(device.Sections, sending.Sections[0], site.Value));
    }

    private SkipReason? FindSkipReason(Device device, Sending sending)
    {
        if (sending.Kind == MessageKind.Correction)
            return null;
        if (sending.IsBreaking && device.LastAlert > sending.Due && !StoredTimes.IsAhead(device.LastAlert, time.Now()))
            return SkipReason.Overtaken;
        var limit = options.Value.NotificationsPerDay;
        // Half of the daily limit is kept for breaking news, if the device wants it.
        if (device.WantsBreaking && !sending.IsBreaking)
            limit = (limit + 1) / 2;
        return device.CountOn(Today) < limit ? null : SkipReason.DailyLimit;
    }

    private async Task<MailResult> SendAsync(
        Sending sending,
        Device device,
        RenderedMessage message,
        VapidAuthentication signer,
        CancellationToken limit
    )
    {
        var isCounted = sending.Kind != MessageKind.Correction;
        var today = Today;
        var lastAlert = sending.IsBreaking ? sending.Due : device.LastAlert;
        // It is noted first, because the message may arrive although this process ends before the answer.
        if (isCounted)
            await NoteAsync(device.CountOn(today) + 1, lastAlert);
        var result = await DeliverAsync(device, CreateMessage(sending, message), signer, limit);
        if (result.Outcome == MailOutcome.BadAddress)
            await devices.RemoveAsync(device.Id, CancellationToken.None);
        else if (isCounted && !result.MayHaveLeft())
            await NoteAsync(device.CountOn(today), device.LastAlert);
        return result;

        Task NoteAsync(int count, DateTimeOffset? alert) =>
            devices.ChangeAsync(device.Id, now => now with { Day = today, Count = count, LastAlert = alert }, default);
    }

    // The article's id as topic replaces a message that still waits, and as tag one that is shown.
    private PushMessage CreateMessage(Sending sending, RenderedMessage message)
    {
        var articleId = sending.ListArticleIds()[0];
        var notification = new
        {
            Title = Shorten(message.Subject, MaxTitle),
            Body = Shorten(message.Summary, MaxText),
            Navigate = site.Value.AddressOf("/articles/" + articleId),
            Lang = sending.Language,
            Tag = articleId,
        };
        return new(PushPayload.Write(notification, message.Mirrors))
        {
            Topic = articleId,
            TimeToLive = (int)TimeToLive.TotalSeconds,
            Urgency = sending.IsBreaking ? PushMessageUrgency.High : PushMessageUrgency.Normal,
        };
    }

    private async Task<MailResult> DeliverAsync(
        Device device,
        PushMessage message,
        VapidAuthentication signer,
        CancellationToken limit
    )
    {
        var subscription = new PushSubscription { Endpoint = device.Endpoint };
        subscription.SetKey(PushEncryptionKeyName.P256DH, device.PublicKey);
        subscription.SetKey(PushEncryptionKeyName.Auth, device.Secret);
        try
        {
            var client = new PushServiceClient(http) { AutoRetryAfter = false };
            await client.RequestPushMessageDeliveryAsync(subscription, message, signer, limit);
            return new(MailOutcome.Accepted);
        }
        catch (Exception failure)
            when (failure is PushServiceClientException or HttpRequestException or OperationCanceledException)
        {
            var outcome = failure switch
            {
                PushServiceClientException { StatusCode: HttpStatusCode.NotFound or HttpStatusCode.Gone } =>
                    MailOutcome.BadAddress,
                // Microsoft's push service throttles with 406.
                PushServiceClientException
                {
                    StatusCode: HttpStatusCode.NotAcceptable
                        or HttpStatusCode.TooManyRequests
                        or >= HttpStatusCode.InternalServerError
                } => MailOutcome.Deferred,
                PushServiceClientException => MailOutcome.Refused,
                { InnerException: RefusedAddressException } => MailOutcome.BadAddress,
                HttpRequestException
                {
                    HttpRequestError: HttpRequestError.ConnectionError
                        or HttpRequestError.NameResolutionError
                        or HttpRequestError.SecureConnectionError
                } => MailOutcome.Deferred,
                _ => MailOutcome.Unknown,
            };
            var status = (failure as PushServiceClientException)?.StatusCode;
            return new(outcome, status is null ? null : $"{new Uri(device.Endpoint).Host}: {(int)status} {status}");
        }
    }
}
