using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Clients.Audience;

/// <summary>Calls the internal endpoints of Audience. The caller checks the person's rights.</summary>
public sealed class AudienceClient(IHttpClientFactory clients, TimeProvider time, ServiceForwarder forwarder)
    : ServiceClient(clients, time, nameof(AudienceClient), Unavailable)
{
    /// <summary>The path below which the endpoints are. The gateway does not forward it.</summary>
    public const string Root = "/audience";

    /// <summary>The most entries of a list.</summary>
    public const int PageSize = 50;

    internal static readonly Problem Unavailable = new Problem(
        "Audience, the service for newsletters and members, is not responding. Try again in a few seconds.",
        StatusCodes.Status503ServiceUnavailable
    ).WithCode("unavailable");

    public Task<Result<AudienceOverview>> ReadOverviewAsync(bool hasCharts) =>
        GetAsync<AudienceOverview>($"{Root}/overview?hasCharts={hasCharts}", default);

    public Task<Result<BounceOverview>> ReadBouncesAsync() => GetAsync<BounceOverview>($"{Root}/bounces", default);

    /// <summary>Allows the readers again whom release 0.5 suppressed without proof.</summary>
    public Task<Problem?> RestoreDoubtfulAsync() =>
        ExecuteAsync(new(HttpMethod.Post, $"{Root}/bounces/restore"), default);

    /// <summary>The domains that have refused most of a recent sending.</summary>
    public Task<Result<List<DomainBlock>>> ListBlocksAsync(CancellationToken cancellation) =>
        GetAsync<List<DomainBlock>>($"{Root}/bounces/blocks", cancellation);

    /// <summary>Lets a restored site send digests and notifications.</summary>
    public Task<Problem?> ReleaseHoldAsync() => ExecuteAsync(new(HttpMethod.Delete, $"{Root}/hold"), default);

    /// <summary>The sendings of mail or of notifications, the latest first.</summary>
    public Task<Result<List<SendingReport>>> ListSendingsAsync(bool isPush, DateTimeOffset? before) =>
        GetAsync<List<SendingReport>>(
            $"{Root}/sendings?isPush={isPush}"
                + (before is { } time ? "&before=" + time.UtcDateTime.ToString("O", CultureInfo.InvariantCulture) : ""),
            default
        );

    public Task<Result<SendingResults>> ReadResultsAsync(string id, string? after) =>
        GetAsync<SendingResults>(
            $"{Root}/sendings/{Uri.EscapeDataString(id)}{QueryString.Create("after", after ?? "")}",
            default
        );

    /// <summary>Ids of the newsletters whose mail waits for an article. It waits only briefly.</summary>
    public Task<Result<List<string>>> ListWaitingAsync(string articleId) =>
        SendAsync<List<string>>(
            new(HttpMethod.Get, $"{Root}/waiting/{Uri.EscapeDataString(articleId)}")
            {
                Timeout = TimeSpan.FromSeconds(2),
            },
            default
        );

    public Task<Result<SendingReport>> SendAsync(SendingOrder order) =>
        PostAsync<SendingReport>($"{Root}/sendings", order, default);

    /// <summary>
    /// The mail that an order would send now. With <see cref="SendingOrder.TestTo"/>, it is sent there.
    /// </summary>
    public Task<Result<RenderedMessage>> PreviewAsync(SendingOrder order) =>
        PostAsync<RenderedMessage>($"{Root}/previews", order, default);

    /// <summary>The notification of an article, which need not be public. It waits only briefly.</summary>
    public Task<Result<AlertPreview>> PreviewAlertAsync(Article article) =>
        SendAsync<AlertPreview>(
            new(HttpMethod.Post, $"{Root}/previews/alert", article) { Timeout = TimeSpan.FromSeconds(4) },
            default
        );

    /// <summary>Starts a correction by mail, by notification or by both, as the article was sent.</summary>
    public Task<Result<List<SendingReport>>> CorrectAsync(CorrectionOrder order) =>
        PostAsync<List<SendingReport>>($"{Root}/corrections", order, default);

    public Task<Result<SendingReport>> ActAsync(string id, SendingAction action) =>
        PostAsync<SendingReport>($"{Root}/sendings/{Uri.EscapeDataString(id)}/{action}", null, default);

    /// <summary>
    /// The messages that have left with an article. It waits only briefly, since pages go on without.
    /// </summary>
    public Task<Result<SentCount>> CountSentAsync(string articleId) =>
        SendAsync<SentCount>(
            new(HttpMethod.Get, $"{Root}/sent/{Uri.EscapeDataString(articleId)}") { Timeout = TimeSpan.FromSeconds(2) },
            default
        );

    /// <summary>The readers whose address has a text. It travels in the body, so that no log or trace has it.</summary>
    public Task<Result<List<ListedReader>>> SearchReadersAsync(string text) =>
        PostAsync<List<ListedReader>>($"{Root}/readers/search", JsonContent.Create(text), default);

    /// <summary>Blocks an address, or lifts its suppression.</summary>
    public Task<Problem?> SetBlockedAsync(string id, bool isBlocked) =>
        ExecuteAsync(new(isBlocked ? HttpMethod.Put : HttpMethod.Delete, $"{GetReaderPath(id)}/block"), default);

    public Task<Problem?> EraseReaderAsync(string id) =>
        ExecuteAsync(
            new(HttpMethod.Delete, GetReaderPath(id)) { ExplainedStatuses = [StatusCodes.Status502BadGateway] },
            default
        );

    public Task<Result<ReaderImportReport>> ImportAsync(ReaderImportOrder order) =>
        PostAsync<ReaderImportReport>($"{Root}/readers/import", order, default);

    /// <summary>Opens the CSV file of all <c>readers</c> or <c>members</c>. The caller disposes it.</summary>
    public Task<Result<HttpResponseMessage>> OpenCsvAsync(string list, CancellationToken cancellation) =>
        OpenAsync($"{Root}/{list}/csv", cancellation);

    /// <summary>Responds with all readers or members as CSV, or with the result of <paramref name="fail"/>.</summary>
    public async Task ExportAsync(HttpContext context, Func<Problem, IResult> fail, string list = "readers")
    {
        var request = new ForwardedRequest(nameof(AudienceClient), $"{Root}/{list}/csv")
        {
            Intercept = response => Task.FromResult(response.IsSuccessStatusCode ? null : fail(Unavailable)),
        };
        if (!await forwarder.TryForwardAsync(context, request))
            await fail(Unavailable).ExecuteAsync(context);
    }

    private static string GetReaderPath(string id) => $"{Root}/readers/{Uri.EscapeDataString(id)}";

    /// <summary>Whether readers get a page at a path.</summary>
    public async Task<bool> HasPageAsync(string path, CancellationToken cancellation) =>
        await ProbeAsync(new(HttpMethod.Get, path) { Timeout = TimeSpan.FromSeconds(5) }, cancellation)
            is not (StatusCodes.Status404NotFound or StatusCodes.Status405MethodNotAllowed);
}
