using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Ingestion.Sources.Agencies;
using Broadsheet.Text;
using Broadsheet.Text.Json;

namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>The settings of a source, as operators enter them.</summary>
[SentBack(typeof(SourceReport))]
internal sealed record SourceSettings
{
    /// <summary>
    /// The name that readers see, truncated to 300 characters. If it is left out, the feed at <see cref="Address"/> is
    /// looked up now, and its title becomes the name.
    /// </summary>
    public string? Name { get; init; }

    /// <summary>The http or https URL of the feed. Without a name, it can also be the URL of a website.</summary>
    public string? Address { get; init; }

    /// <summary>Up to 10 fallback URLs of the same feed, tried in order when <see cref="Address"/> fails.</summary>
    public IReadOnlyList<string>? AlternateAddresses { get; init; }

    /// <summary>Default section for items without one, as one text (<c>News / Local</c>) or a list of names.</summary>
    [JsonConverter(typeof(NameListConverter))]
    public IReadOnlyList<string>? Section { get; init; }

    /// <summary>Up to 100 rules that give items another section. The first match counts.</summary>
    public IReadOnlyList<SectionRuleSettings>? SectionRules { get; init; }

    /// <summary>Language of items without one, BCP 47.</summary>
    public string? Language { get; init; }

    /// <summary>Default copyright notice for items without one, truncated to 300 characters.</summary>
    public string? Rights { get; init; }

    /// <summary>
    /// Priority from -5 to 5, by default 0. Sources with a higher one are polled first, and of several copies of an
    /// article, theirs is shown.
    /// </summary>
    public int? Priority { get; init; }

    /// <summary>Polling interval, 1 to 1440 minutes; by default it follows the source's own rhythm.</summary>
    public int? PollEveryMinutes { get; init; }

    /// <summary>
    /// Whether to fetch the text from an item's page if the feed has only a summary; at most 20 pages per poll. Off by
    /// default.
    /// </summary>
    public bool? FullContent { get; init; }

    /// <summary>
    /// Days after their last change at which its unused items are deleted, at most 36,500. The default, 0, keeps them
    /// for ever. If left out, it stays the same.
    /// </summary>
    public int? RetentionDays { get; init; }

    /// <summary>
    /// Review policy: <c>explicit-only</c>, <c>review-doubtful</c> or <c>review-all</c>. If left out, it stays the
    /// same. All items of a source without one wait; choosing its first policy releases those that it would publish.
    /// </summary>
    public string? Policy { get; init; }

    /// <summary>
    /// The agency whose conventions its items follow, like <c>dpa</c>. If left out, it stays the same. An empty string
    /// removes it.
    /// </summary>
    public string? Profile { get; init; }

    /// <summary>
    /// User and password, or a token, for a feed that requires them. If left out, they stay the same as long as the
    /// scheme, host and port of <see cref="Address"/> do. An empty object removes them.
    /// </summary>
    public Credentials? Credentials { get; init; }

    /// <summary>The checked settings, or the problem with them.</summary>
    public Result<SourceSettings> Checked()
    {
        if (Discovery.ParseAddress(Address) is not { } address)
            return new Problem("address: give the http or https URL of a feed.").WithCode("url").At("address");
        if (AgencyAddress.SplitKey(address) is var (bare, key))
            return (
                this with
                {
                    Address = bare.AbsoluteUri,
                    Credentials = new() { Token = key },
                }
            ).Checked();
        if (PlainText.ToLine(Name, 300) is not { } name)
            return new Problem("name: give the display name of the source.").WithCode("required").At("name");
        if (!string.IsNullOrWhiteSpace(Language) && LanguageTags.ToCanonical(Language) is null)
            return new Problem("language: give a BCP 47 tag like en, en-GB or fa, or leave it out.")
                .WithCode("language")
                .At("language");
        if (PollEveryMinutes is < 1 or > 24 * 60)
            return new Problem("pollEveryMinutes: give a number between 1 and 1440, or leave it out.")
                .WithCode("range", ("minimum", 1), ("maximum", 1440))
                .At("pollEveryMinutes");
        if (RetentionDays is < 0 or > FeedSource.MaxRetentionDays)
            return new Problem($"retentionDays: give a number up to {FeedSource.MaxRetentionDays}, or 0 for ever.")
                .WithCode("range", ("minimum", 0), ("maximum", FeedSource.MaxRetentionDays))
                .At("retentionDays");
        if (Priority is < -5 or > 5)
            return new Problem("priority: give a whole number from -5 to 5.")
                .WithCode("range", ("minimum", -5), ("maximum", 5))
                .At("priority");
        if (
            AlternateAddresses?.Count > 10
            || AlternateAddresses?.Any(other => WebAddress.Resolve(other) is null) == true
        )
            return new Problem("alternateAddresses: give at most 10 http or https URLs of the same feed.")
                .WithCode("urls", ("count", 10))
                .At("alternateAddresses");
        if (
            SectionRules?.Count > 100
            || SectionRules?.Any(rule =>
                rule is null || string.IsNullOrWhiteSpace(rule.Match) || rule.Section is not { Count: > 0 }
            ) == true
        )
            return new Problem(
                "sectionRules: give each a match (a topic, or a path prefix like /sport) and a section, at most 100 of them."
            )
                .WithCode("source.rules")
                .At("sectionRules");
        if (Credentials?.FindProblem() is { } invalid)
            return invalid;
        if (new SourcePolicy(Choose(Policy, null), Choose(Profile, null)).FindProblem() is { } unknown)
            return unknown;
        return this with
        {
            Name = name,
            Address = address.AbsoluteUri,
            Section = SectionPathParser.Split(Section ?? []),
            Language = LanguageTags.ToCanonical(Language),
            Rights = PlainText.ToLine(Rights, 300),
            AlternateAddresses =
            [
                .. (AlternateAddresses ?? [])
                    .Select(other => WebAddress.Resolve(other)!.AbsoluteUri)
                    .Where(other => other != address.AbsoluteUri)
                    .Distinct(),
            ],
        };
    }

    /// <summary>The source with these settings, which must be checked.</summary>
    public FeedSource ApplyTo(FeedSource source) =>
        source with
        {
            Name = Name!,
            Address = Address!,
            Host = new Uri(Address!).IdnHost,
            AlternateAddresses = AlternateAddresses ?? [],
            Section = Section ?? [],
            Language = Language,
            Rights = Rights,
            Priority = Priority ?? 0,
            SectionRules =
            [
                .. (SectionRules ?? []).Select(rule => new SectionRule(
                    rule.Match!.Trim(),
                    SectionPathParser.Split(rule.Section!)
                )),
            ],
            PollEvery = PollEveryMinutes is { } minutes ? TimeSpan.FromMinutes(minutes) : null,
            FullContent = FullContent == true,
            RetentionDays = RetentionDays == 0 ? null : RetentionDays ?? source.RetentionDays,
            Policy = Choose(Policy, source.Policy),
            Profile = Choose(Profile, source.Profile),
            Credentials =
                Credentials is null ? Kept(source)
                : Credentials is { User: null or "", Token: null or "" } ? null
                : Credentials,
        };

    /// <summary>
    /// Whether the source loses its credentials because the address has another origin and no new ones came with it.
    /// </summary>
    public bool DropsCredentialsOf(FeedSource source) =>
        Credentials is null && source.Credentials is not null && Kept(source) is null;

    // A client that does not know a field leaves it out, and must not switch off the review by that.
    private static string? Choose(string? given, string? stored) => given is "" ? null : given ?? stored;

    // The credentials were given for one server. Somebody who only changes the address may not know them, and must not
    // get them sent elsewhere.
    private Credentials? Kept(FeedSource source) =>
        source.Credentials is not null && WebAddress.IsSameOrigin(new Uri(source.Address), new Uri(Address!))
            ? source.Credentials
            : null;
}
