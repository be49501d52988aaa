using System.Security.Cryptography;
using System.Text;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Social.Networks;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Social.Accounts;

/// <summary>
/// An account on a social network. It outlasts its connection, so that kill reports can name its posts.
/// </summary>
/// <param name="Id">Follows from the account's identity, so that connecting it again finds its posts.</param>
/// <param name="Network">Its network.</param>
/// <param name="Profile">Its description at the last check.</param>
internal sealed record SocialAccount(string Id, SocialNetwork Network, RemoteProfile Profile)
    : ExtensibleRecord,
        IDocument
{
    /// <summary>
    /// Posts link to an article's permanent URL. It is short, and has no headline that a correction outdates.
    /// </summary>
    public const string LinkPath = "/articles/";

    public static readonly DocumentSchema<SocialAccount> Schema = new("socialAccounts") { Holds = HeldData.None };

    public static readonly LeaseTerms<SocialAccount> Lease = new(
        TimeSpan.FromSeconds(30),
        account => (account.Holder, account.LeaseEnd),
        (account, holder, end) => account with { Holder = holder, LeaseEnd = end }
    );

    public PostingMode Mode { get; init; }

    public string? Language { get; init; }

    /// <summary>See <see cref="SectionLimit"/>.</summary>
    public string? Sections { get; init; }

    public string? Mirror { get; init; }

    /// <summary>The mode applies to articles that have come out since this time.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>Storage's time up to which changes have been followed.</summary>
    public DateTimeOffset CaughtUp { get; init; }

    /// <summary>
    /// The start of the last period in which the account may have got posts that this database does not know, as
    /// between a backup and its restore.
    /// </summary>
    public DateTimeOffset? GapStart { get; init; }

    public DateTimeOffset? GapEnd { get; init; }

    /// <summary>Whether those posts are still to be looked for.</summary>
    public bool HasOpenGap { get; init; }

    /// <summary>The time of the last restore from a backup.</summary>
    public DateTimeOffset? Restored { get; init; }

    /// <summary>Only removals are tried before this time.</summary>
    public DateTimeOffset PausedUntil { get; init; }

    /// <summary>The reason why the last check failed.</summary>
    public string? Error { get; init; }

    public string? Holder { get; init; }

    public DateTimeOffset LeaseEnd { get; init; }

    /// <summary>The time up to which it may have posts that nobody has looked for.</summary>
    internal DateTimeOffset? UnknownUntil => HasOpenGap || Network == SocialNetwork.Telegram ? Restored : null;

    public static string Hash(params string?[] parts) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\0', parts))))[..16];

    public SocialAccount OpenGap(DateTimeOffset now) =>
        this with
        {
            GapStart = HasOpenGap ? GapStart : CaughtUp,
            GapEnd = now,
            HasOpenGap = true,
        };

    /// <summary>Whether an article is in its edition and sections.</summary>
    public bool Covers(Article article, SiteOptions site)
    {
        var isOwnEdition =
            Language is null
            || (HasEdition(Language, site) && site.EditionFor(Language) == site.EditionFor(article.Language));
        return isOwnEdition && SectionLimit.Includes(site.GetTaxonomy().FollowRenames(Sections), article);
    }

    /// <summary>Whether its mode posts a new article.</summary>
    public bool Takes(Article article, SiteOptions site) =>
        !article.IsRetracted()
        && Covers(article, site)
        && (Mode == PostingMode.All || (Mode == PostingMode.Breaking && article.Urgency == 1));

    public static bool HasEdition(string language, SiteOptions site) =>
        site.EditionFor(language) is not null || language.Split('-')[0] == site.Language.Split('-')[0];

    /// <summary>The article's URL on the account's mirror, unless the brief says that it does not work.</summary>
    public string GetLink(string articleId, SiteOptions site, SocialBrief? brief = null)
    {
        var mirror = site.MirrorsByHost().GetValueOrDefault(Mirror ?? "")?.GetLeftPart(UriPartial.Authority);
        var path = LinkPath + articleId;
        return mirror is null || brief?.Mirrors.Contains(mirror) == false ? site.AddressOf(path) : mirror + path;
    }

    public PostText CreateWriter() => new(Network, Profile.MaxLength);
}
