using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Storage.Articles;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>Copies of an article from several sources.</summary>
internal static class CopySamples
{
    public const string Text =
        "<p>The bridge over the Ell was closed on Tuesday after engineers found a crack in its northern pier, the city said. Traffic is led over the old ford until repairs are done.</p>";

    public const string OtherText =
        "<p>Wheat prices rose for the third day running as buyers in three ports waited for ships that had been held up by storms off the cape since the weekend.</p>";

    public static readonly DateTimeOffset Eight = new(2026, 5, 3, 8, 0, 0, TimeSpan.Zero);
    public static readonly SiteOptions DefaultSite = new();

    public static ArticleReceived CreateCopy(
        string source,
        double received = 0,
        string body = Text,
        string headline = "Bridge closed",
        ArticleStatus status = ArticleStatus.Published,
        string? name = null,
        DateTimeOffset? embargo = null,
        CopyRank? rank = null
    ) =>
        new()
        {
            ReceiptId = Guid.Empty,
            ReceivedAt = Eight.AddHours(received),
            Rank = rank,
            Article = new Article
            {
                Id = source.PadRight(16, 'a'),
                Language = "en",
                Section = ["News"],
                Headline = headline,
                Body = body,
                Status = status,
                Embargo = embargo,
                Names = name is null ? [] : [name],
                FirstPublished = Eight,
                Updated = Eight.AddHours(received),
                Source = new Source
                {
                    Id = source,
                    Name = source.ToUpperInvariant(),
                    Address = $"https://{source}.example/1",
                },
            },
        };

    public static StoredArticle ApplyCopies(params ArticleReceived[] copies)
    {
        StoredArticle? current = null;
        var now = DateTimeOffset.MinValue;
        foreach (var copy in copies)
        {
            // A late copy does not turn Storage's clock back.
            now = copy.ReceivedAt > now ? copy.ReceivedAt : now;
            current = Decisions.Receive(current, copy, DefaultSite, now) ?? current;
        }
        return current!;
    }

    public static IEnumerable<string> GetOtherSources(StoredArticle stored) =>
        stored.Article.AlsoFrom.Select(source => source.Name);
}
