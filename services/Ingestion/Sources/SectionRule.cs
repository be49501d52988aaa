using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Sources;

/// <summary>A rule that gives items of a source a section.</summary>
/// <param name="Match">
/// A topic or section of the item, ignoring case, or the beginning of the path in its URL, such as <c>/sport</c>.
/// </param>
/// <param name="Section">Names of the section that matching items get, outermost first.</param>
internal sealed record SectionRule(string Match, IReadOnlyList<string> Section) : ExtensibleRecord
{
    /// <summary>The section of the first rule that fits; null if none fits.</summary>
    public static IReadOnlyList<string>? FindSection(IReadOnlyList<SectionRule> rules, ArticleDraft draft, Uri? feed) =>
        rules.FirstOrDefault(rule => rule.Fits(draft, feed))?.Section;

    private bool Fits(ArticleDraft draft, Uri? feed) =>
        Match.StartsWith('/')
            ? WebAddress
                .Resolve(draft.Address, feed)
                ?.AbsolutePath.StartsWith(Match, StringComparison.OrdinalIgnoreCase) == true
            : draft.Topics.Concat(draft.Section).Contains(Match, StringComparer.OrdinalIgnoreCase);
}
