using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Ingestion.Sources.Agencies;

namespace Broadsheet.Ingestion.Sources;

/// <summary>A source that is polled: its settings and its state.</summary>
internal sealed record FeedSource : ExtensibleRecord
{
    public const int MaxRetentionDays = 36_500;

    /// <summary>12 hexadecimal characters, a hash of the first address of the source.</summary>
    public required string Id { get; init; }

    public required string Name { get; init; }

    /// <summary>Absolute http(s) address of the feed.</summary>
    public required string Address { get; init; }

    /// <summary>Other addresses of the same feed, tried in their order when the first fails.</summary>
    public IReadOnlyList<string> AlternateAddresses { get; init; } = [];

    /// <summary>Host of the address. The number of polls at the same time is limited for each host.</summary>
    public string? Host { get; init; }

    /// <summary>Section path of items without one.</summary>
    public IReadOnlyList<string> Section { get; init; } = [];

    /// <summary>
    /// Rules that give items another section. The first rule that fits applies, even if the item has a section.
    /// </summary>
    public IReadOnlyList<SectionRule> SectionRules { get; init; } = [];

    /// <summary>Language of items without one, BCP 47.</summary>
    public string? Language { get; init; }

    /// <summary>Copyright notice of items without one.</summary>
    public string? Rights { get; init; }

    /// <summary>
    /// Priority from -5 to 5. Sources with a higher one are polled first, and of several copies of an article, theirs
    /// is shown.
    /// </summary>
    public int Priority { get; init; }

    /// <summary>Polling interval; null to follow the source's own rhythm.</summary>
    public TimeSpan? PollEvery { get; init; }

    /// <summary>Whether the text of an item is fetched from its page if the feed has only a part of it.</summary>
    public bool FullContent { get; init; }

    /// <summary>Days after their last change for which its unused items are kept; null for ever.</summary>
    public int? RetentionDays { get; init; }

    /// <summary>Its review policy, see <see cref="SourcePolicy"/>; null if nobody has chosen one.</summary>
    public string? Policy { get; init; }

    /// <summary>Name of the <see cref="AgencyProfile"/> whose conventions its items follow; null for none.</summary>
    public string? Profile { get; init; }

    public Credentials? Credentials { get; init; }

    /// <summary>The credentials with the only origin that may get them; null if there are none.</summary>
    public OriginCredentials? CredentialsForOrigin() =>
        Credentials is not null ? new OriginCredentials(new Uri(Address), Credentials)
        // Earlier releases stored AP's key as part of the URL. AP leaves it out of its links.
        : AgencyAddress.SplitKey(new Uri(Address)) is var (address, key) ? new(address, new() { Token = key })
        : null;

    /// <summary>Whether an operator has paused it.</summary>
    public bool Paused { get; init; }

    public SourceState State { get; init; } = new();
}
