using System.Globalization;
using System.Net;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Social;
using Broadsheet.Site;
using Broadsheet.Tests.Unit.Social.Fakes;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Time.Testing;

namespace Broadsheet.Tests.Unit.Social;

/// <summary>Answers the module's requests in memory, as Storage, Rendering and the three networks.</summary>
internal sealed class SocialWorld : HttpMessageHandler, IHttpClientFactory
{
    public SocialWorld() =>
        Networks = [
            new FakeTelegram(Time.GetUtcNow),
            new FakeMastodon(Time.GetUtcNow),
            new FakeBluesky(Time.GetUtcNow),
        ];

    public FakeTimeProvider Time { get; } = new(new(2026, 5, 3, 6, 0, 0, TimeSpan.Zero));

    public SiteOptions Site { get; } = new() { Address = "https://paper.example" };

    public FakeNetwork[] Networks { get; }

    public Dictionary<string, Stored> Stories { get; set; } = [];

    /// <summary>Ids of the articles that come without a date.</summary>
    public HashSet<string> Undated { get; } = [];

    public byte[] Picture { get; set; } = [1, 2, 3];

    /// <summary>The times at which editors began the articles that come from drafts.</summary>
    public Dictionary<string, DateTimeOffset> Drafted { get; } = [];

    public int RequestCount { get; private set; }

    /// <summary>The process dies as soon as this network's posts have changed.</summary>
    public FakeNetwork? CrashAfter { get; set; }

    public HttpClient CreateClient(string name) =>
        new(this, disposeHandler: false) { BaseAddress = new("http://services") };

    /// <summary>Stores the next version of an article.</summary>
    public void Store(Article article, string state = ArticleStates.Published)
    {
        var known = Stories.GetValueOrDefault(article.Id);
        var isPublic = state == ArticleStates.Published;
        var released = known?.Released ?? (isPublic ? Time.Now() : (DateTimeOffset?)null);
        article = article with
        {
            Version = (known?.State.Article.Version ?? 0) + 1,
            Status = isPublic ? ArticleStatus.Published : ArticleStatus.Withdrawn,
        };
        Stories[article.Id] = new(
            new()
            {
                Article = article,
                Stored = Time.Now(),
                State = state,
                WasPublic = released is not null,
                HasAssumedDate = Undated.Contains(article.Id),
            },
            released,
            known is null && !isPublic ? Time.Now() : known?.HeldSince
        );
    }

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        RequestCount++;
        var url = request.RequestUri!;
        using var output = new MemoryStream();
        var context = new DefaultHttpContext
        {
            Request =
            {
                Method = request.Method.Method,
                Path = url.AbsolutePath,
                QueryString = new(url.Query),
            },
            Response = { Body = output },
        };
        var content = request.Content ?? new ByteArrayContent([]);
        context.Request.Body = new MemoryStream(await content.ReadAsByteArrayAsync(cancellationToken));
        foreach (var header in request.Headers.Concat(content.Headers))
            context.Request.Headers[header.Key] = header.Value.ToArray();
        context.Features.Set<IHttpRequestLifetimeFeature>(new Connection());

        var network = Array.Find(Networks, one => url.Host.StartsWith(one.Name, StringComparison.OrdinalIgnoreCase));
        var before = network?.Posts.Values;
        await (network?.HandleAsync(context) ?? AnswerAsync(context));
        if (network is not null && network == CrashAfter && !before!.SequenceEqual(network.Posts.Values))
            throw new InvalidProgramException("The process has died.");

        await context.Response.CompleteAsync();
        var response = new HttpResponseMessage((HttpStatusCode)context.Response.StatusCode)
        {
            Content = new ByteArrayContent(output.ToArray()),
        };
        foreach (var header in context.Response.Headers)
            if (!response.Headers.TryAddWithoutValidation(header.Key, header.Value.ToString()))
                response.Content.Headers.Add(header.Key, header.Value.ToString());
        return response;
    }

    private async Task AnswerAsync(HttpContext context)
    {
        var response = context.Response;
        switch (context.Request.Path.Value!.Split('/')[1..])
        {
            case ["articles", "export"]:
                var since = DateTimeOffset.Parse(context.Request.Query["since"]!, CultureInfo.InvariantCulture);
                response.Headers["As-Of"] = Time.Now().ToString("O");
                foreach (
                    var state in Stories
                        .Values.Select(story => story.State)
                        .Where(state => state.WasPublic && state.Stored >= since)
                )
                    await response.WriteAsync(
                        JsonSerializer.Serialize(new { state.Article, StoredAt = state.Stored }, JsonDefaults.Options)
                            + "\n"
                    );
                break;
            case ["articles", "timelines"]:
                var ids = await context.Request.ReadFromJsonAsync<string[]>();
                var asked = Stories.Where(story => ids!.Contains(story.Key));
                await response.WriteAsJsonAsync(
                    asked.Select(story => new ArticleTimeline(story.Key, "", 0)
                    {
                        Released = story.Value.Released,
                        HeldSince = story.Value.HeldSince,
                        Drafted = Drafted.TryGetValue(story.Key, out var drafted) ? drafted : null,
                    })
                );
                break;
            case ["articles", var id, "state"] when Stories.TryGetValue(id, out var story):
                await response.WriteAsJsonAsync(story.State);
                break;
            case ["articles", ..]:
                response.StatusCode = 404;
                await response.WriteAsJsonAsync(
                    new { detail = "Unknown." },
                    JsonDefaults.Options,
                    "application/problem+json"
                );
                break;
            case ["render", "social"]:
                var article = await context.Request.ReadFromJsonAsync<Article>();
                await response.WriteAsJsonAsync(SocialBriefs.Create(article!, Site) with { HasPage = true });
                break;
            case var path:
                await response.Body.WriteAsync(path[0] == "media" ? Picture : [0]);
                break;
        }
    }

    public sealed record Stored(ArticleState State, DateTimeOffset? Released, DateTimeOffset? HeldSince);

    private sealed class Connection : IHttpRequestLifetimeFeature
    {
        public CancellationToken RequestAborted { get; set; }

        public void Abort() => throw new HttpRequestException(HttpRequestError.ResponseEnded, "The connection broke.");
    }
}
