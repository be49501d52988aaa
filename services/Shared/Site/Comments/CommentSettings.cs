using System.ComponentModel.DataAnnotations;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Site.Terms;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Broadsheet.Site.Comments;

/// <summary>The settings of comments and of the contact form. Both are off by default.</summary>
public sealed record CommentSettings : IValidatableObject
{
    private const int MaxDays = 3_650;
    private const int MaxEntries = 1_000;
    private const int MaxEntryLength = 200;

    public static ModuleSettings<CommentSettings> Record { get; } = new("comments");

    /// <summary>Whether articles have comments. Readers can write only if the site has accounts.</summary>
    public bool Enabled { get; init; }

    /// <summary>Paths of the sections that have comments, with their subsections; empty for all.</summary>
    public IReadOnlyList<string> Sections { get; init; } = [];

    /// <summary>The access levels that may write: <c>members</c> (the default), <c>paid</c>, or ids of tiers.</summary>
    public IReadOnlyList<string> Writers { get; init; } = [AccessLevels.Members];

    /// <summary>Whether every comment waits for an editor.</summary>
    public bool PreModerate { get; init; }

    /// <summary>
    /// Words and phrases that make a comment wait for an editor: up to <see cref="MaxEntries"/>, of at most
    /// <see cref="MaxEntryLength"/> characters each.
    /// </summary>
    public IReadOnlyList<string> HeldWords { get; init; } = [];

    /// <summary>
    /// Days after its publication at which an article's thread closes: 1 to <see cref="MaxDays"/>, or 0 for never. By
    /// default 14.
    /// </summary>
    public int CloseAfterDays { get; init; } = 14;

    /// <summary>Whether the site has the contact form, and articles the link “Report an error”.</summary>
    public bool Contact { get; init; }

    /// <summary>Whether the articles of a section have comments.</summary>
    public bool Covers(string sectionPath, SiteOptions site) =>
        Enabled
        && (
            Sections.Count == 0
            || SectionLimit.Includes(
                string.Join(' ', ListSectionPaths(site)),
                site.GetTaxonomy().ResolveSectionPath(sectionPath)
            )
        );

    /// <summary>Today's paths of the listed sections, which may have been renamed since.</summary>
    public IEnumerable<string> ListSectionPaths(SiteOptions site) =>
        Sections.Select(name => site.GetTaxonomy().ResolveSectionPath(SectionLimit.ToPath(name.Split('/'))));

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (CloseAfterDays is < 0 or > MaxDays)
            yield return new ProblemResult(
                new Problem("closeAfterDays: give 1 to 3,650 days, or 0 for never.")
                    .WithCode("range", ("minimum", 0), ("maximum", MaxDays))
                    .At("closeAfterDays")
            );
        if (!IsList(Sections))
            yield return new("sections: give paths like sport or news/local.");
        var tiers = validationContext.GetRequiredService<IOptions<SiteOptions>>().Value.Tiers;
        string[] levels = [AccessLevels.Members, AccessLevels.Paid, .. tiers.Select(tier => tier.Id)];
        if (Writers.Count == 0 || Writers.Except(levels).Any())
            yield return new ProblemResult(
                new Problem($"writers: give some of {string.Join(", ", levels)}.").WithCode("chooseOne").At("writers")
            );
        if (!IsList(HeldWords))
            yield return new ProblemResult(
                new Problem($"heldWords: give at most {MaxEntries:N0} words of 1 to {MaxEntryLength} characters.")
                    .WithCode("entries", ("count", MaxEntries), ("length", MaxEntryLength))
                    .At("heldWords")
            );
    }

    private static bool IsList(IReadOnlyList<string> entries) =>
        entries.Count <= MaxEntries
        && entries.All(entry => !string.IsNullOrWhiteSpace(entry) && entry.Length <= MaxEntryLength);
}
