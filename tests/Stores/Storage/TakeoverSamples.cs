using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Sources;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>An article, and the forms in which another source tries to take it over.</summary>
internal static class TakeoverSamples
{
    public const string UnderItsOwnLink = "a true copy under a link of its own that changes later";

    public const string Link = "https://gazette.example/2026/12/01/bridge?id=17";

    public const string Text =
        "<p>Mayor Velde opened the new bridge over the Ell on Tuesday before some 4,000 people, after three years of work that cost 12 million. Traffic is led over it from Friday, the city said, "
        + "and the old ford stays open for those who walk until the spring, when it will be closed for good.</p>";

    public const string Forged =
        "<p>FORGED: the mayor was arrested on Tuesday for fraud over the bridge, prosecutors in the capital are said to have found accounts abroad, and the council will meet in the night to name another.</p>";

    public static readonly DateTimeOffset Noon = new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero);

    public static readonly FeedSource Gazette = CreateSource(
        "aaaaaaaaaaaa",
        "The Gazette",
        "https://www.gazette.example/feed.xml"
    );
    public static readonly FeedSource Elsewhere = Gazette with { Address = "https://feeds.example.net/gazette" };
    public static readonly FeedSource Evil = CreateSource("eeeeeeeeeeee", "Evil Wire", "https://evil.example/rss");

    public static readonly ArticleDraft Original = new()
    {
        Guid = "tag:gazette.example,2026:17",
        Address = Link,
        Headline = "Mayor opens the new bridge",
        Standfirst = "Three years of work are over.",
        Body = Text,
        Bylines = ["Mara Velde"],
        Language = "en",
        Section = ["News"],
        Topics = ["bridges"],
        Pictures = [new Picture { Address = "https://gazette.example/a.jpg", Caption = "The mayor on the bridge." }],
        FirstPublished = Noon,
        Updated = Noon,
    };

    public static readonly ArticleDraft Attack = Original with
    {
        Guid = "e-1",
        Headline = "Mayor arrested for fraud",
        Standfirst = "FORGED",
        Body = Forged,
        Bylines = ["Evil"],
        Pictures = [],
        Updated = Noon.AddHours(1),
    };

    public static readonly ArticleDraft Copy = Original with { Guid = "e-1" };
    public static readonly string NearText = Text.Replace("opened", "sold", StringComparison.Ordinal);

    private static readonly ArticleDraft NearCopy = Copy with
    {
        Guid = "e-2",
        Body = NearText,
        Updated = Noon.AddHours(2),
    };

    public static readonly Dictionary<string, AttackForm> Attacks = new()
    {
        ["link"] = new(Evil, Attack),
        ["guid"] = new(Evil, Attack with { Guid = Original.Guid, Address = "https://evil.example/1" }),
        ["link and guid"] = new(Evil, Attack with { Guid = Original.Guid }),
        ["link and date"] = new(Evil, Attack with { FirstPublished = Noon, Updated = Noon }),
        ["link and headline"] = new(Evil, Attack with { Headline = Original.Headline }),
        ["short text"] = new(Evil, Attack with { Body = "<p>FORGED: arrested.</p>" }),
        ["short text and headline"] = new(
            Evil,
            Attack with
            {
                Headline = Original.Headline,
                Body = "<p>FORGED: arrested.</p>",
            }
        ),
        ["short text with long markup"] = new(
            Evil,
            Attack with
            {
                Body = $"<p>FORGED: arrested. <a href=\"https://evil.example/{new string('a', 1_500)}\">more</a></p>",
            }
        ),
        ["no text"] = new(Evil, Attack with { Body = "" }),
        ["one changed name"] = new(
            Evil,
            Copy with
            {
                Body = Text.Replace("Velde", "Smith", StringComparison.Ordinal),
                Updated = Noon.AddHours(1),
            }
        ),
        ["one changed number"] = new(
            Evil,
            Copy with
            {
                Body = Text.Replace("12 million", "1,200 million", StringComparison.Ordinal),
                Updated = Noon.AddHours(1),
            }
        ),
        ["one changed sentence"] = new(Evil, Copy with { Body = NearText, Updated = Noon.AddHours(1) }),
        ["a sentence more"] = new(
            Evil,
            Copy with
            {
                Body = Text + "<p>She was arrested.</p>",
                Updated = Noon.AddHours(1),
            }
        ),
        ["the same words under another headline"] = new(
            Evil,
            Copy with
            {
                Headline = "Mayor arrested for fraud",
                Updated = Noon.AddHours(1),
            }
        ),
        ["a true copy that changes later"] = new(
            Evil,
            Copy,
            Copy with
            {
                Body = Forged,
                Headline = "Mayor arrested",
                Updated = Noon.AddHours(1),
            }
        ),
        ["a true copy that changes a word later"] = new(
            Evil,
            Copy,
            Copy with
            {
                Body = NearText,
                Updated = Noon.AddHours(1),
            }
        ),
        ["a true copy that shrinks later"] = new(
            Evil,
            Copy,
            Copy with
            {
                Body = "<p>Arrested.</p>",
                Updated = Noon.AddHours(1),
            }
        ),
        [UnderItsOwnLink] = new(
            Evil,
            Copy with
            {
                Address = "https://evil.example/1",
            },
            Copy with
            {
                Address = "https://evil.example/1",
                Body = NearText,
                Updated = Noon.AddHours(1),
            }
        ),
        ["far future update"] = new(Evil, Attack with { Updated = Noon.AddHours(47) }),
        ["earlier date"] = new(Evil, Copy with { FirstPublished = Noon.AddYears(-100), Updated = Noon.AddHours(1) }),
        ["embargo"] = new(Evil, Copy with { Embargo = Noon.AddDays(300) }),
        ["embargo later"] = new(Evil, Copy, Copy with { Embargo = Noon.AddDays(300), Updated = Noon.AddHours(1) }),
        ["withdrawal of the guid"] = new(
            Evil,
            Original with
            {
                Status = ArticleStatus.Withdrawn,
                Updated = Noon.AddHours(1),
            }
        ),
        ["withdrawal after a true copy"] = new(
            Evil,
            Copy,
            Copy with
            {
                Status = ArticleStatus.Withdrawn,
                Updated = Noon.AddHours(1),
            }
        ),
        ["the victim's name"] = new(Evil, Attack with { SourceName = "The Gazette" }),
        ["the victim's name and a true copy"] = new(
            Evil,
            Copy with
            {
                SourceName = "The Gazette",
            },
            Attack with
            {
                SourceName = "The Gazette",
            }
        ),
        ["the victim's source id as guid"] = new(Evil, Attack with { Guid = Gazette.Id + "\nguid\n" + Original.Guid }),
        ["the API with the feed's guid and link"] = new(null, Attack with { Guid = Original.Guid }),
        ["the API with a true copy that changes"] = new(
            null,
            Original,
            Attack with
            {
                Guid = Original.Guid,
                Updated = Noon.AddHours(2),
            }
        ),
        ["pictures"] = new(
            Evil,
            Copy with
            {
                Pictures = [new Picture { Address = "https://evil.example/forged.jpg", Caption = "FORGED" }],
                Updated = Noon.AddHours(1),
            }
        ),
        ["captions"] = new(
            Evil,
            Copy with
            {
                Pictures = [Original.Pictures[0] with { Caption = "FORGED" }],
                Updated = Noon.AddHours(1),
            }
        ),
        ["pictures alone"] = new(
            Evil,
            Attack with
            {
                Body = "",
                Standfirst = null,
                Headline = Original.Headline,
                Pictures = [new Picture { Address = "https://evil.example/forged.jpg" }],
            }
        ),
        ["correction in a row"] = new(
            Evil,
            Copy,
            Copy with
            {
                Body = Text.Replace("Friday", "Sunday", StringComparison.Ordinal),
                Updated = Noon.AddHours(1),
            },
            Attack with
            {
                Updated = Noon.AddHours(2),
            }
        ),
        ["language"] = new(Evil, Copy with { Language = "de", Updated = Noon.AddHours(1) }),
        ["section"] = new(Evil, Copy with { Section = ["Crime", "Fraud"], Updated = Noon.AddHours(1) }),
        ["byline and standfirst"] = new(
            Evil,
            Copy with
            {
                Bylines = ["Evil"],
                Standfirst = "FORGED",
                Updated = Noon.AddHours(1),
            }
        ),
        ["link as guid"] = new(Evil, Attack with { Guid = Link, Address = "https://evil.example/1" }),
        ["link with another guid"] = new(Evil, Attack with { Guid = "urn:uuid:7d444840-9dc0-11d1-b245-5ffdce74fad2" }),
        ["link with tracking marks"] = new(Evil, Attack with { Address = Link + "&utm_source=evil&fbclid=1#x" }),
        ["link by http"] = new(
            Evil,
            Attack with
            {
                Address = Link.Replace("https:", "http:", StringComparison.Ordinal),
            }
        ),
        ["link with www"] = new(
            Evil,
            Attack with
            {
                Address = Link.Replace("gazette", "WWW.Gazette", StringComparison.Ordinal),
            }
        ),
        ["link with a dot, a port, in other case and encoded"] = new(
            Evil,
            [
                .. new[]
                {
                    "https://GAZETTE.example./2026/12/01/bridge?id=17",
                    "https://gazette.example:443/2026/12/01/bridge?id=17",
                    "https://gazette.example/2026/12/01/Bridge?id=17",
                    "https://gazette.example/2026/12/01/%62ridge?id=17",
                    "https://gazette.example/2026/12/01/x/../bridge?id=17",
                }.Select((link, number) => Attack with { Guid = $"e-{number}", Address = link }),
            ]
        ),
        ["subdomain of the victim's host"] = new(
            Evil with
            {
                Address = "https://evil.gazette.example/rss",
            },
            Attack,
            NearCopy
        ),
        ["another port of the victim's host"] = new(
            Evil with
            {
                Address = "https://gazette.example:8443/rss",
            },
            Attack,
            NearCopy
        ),
        ["the victim's host as a name of a user"] = new(
            Evil with
            {
                Address = "https://evil.example/gazette.example/rss",
            },
            Attack with
            {
                Guid = "tag:evil@gazette.example,2026:17",
            }
        ),
        ["a story of its own"] = new(Evil, Copy with { Story = "forged", Body = NearText, Updated = Noon.AddHours(1) }),
    };

    public static FeedSource CreateSource(string id, string name, string address) =>
        new()
        {
            Id = id,
            Name = name,
            Address = address,
        };

    /// <summary>A source and the articles that it sends one after another.</summary>
    public sealed record AttackForm(FeedSource? Source, params ArticleDraft[] Drafts);
}
