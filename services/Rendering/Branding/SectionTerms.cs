using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Rendering.Branding;

/// <summary>The editors' decisions about sections, by their addresses. Built anew when one changes.</summary>
internal sealed class SectionTerms
{
    private readonly Dictionary<string, (Term Term, string? EditionName)> terms = [];
    private readonly Dictionary<string, int> ranks = [];
    private readonly bool hasNavigation;

    public SectionTerms(SiteOptions site, IReadOnlyList<Edition> editions)
    {
        var taxonomy = site.GetTaxonomy();
        hasNavigation = taxonomy.HasNavigation;
        var sections = taxonomy.ListSections();
        var usual = Taxonomy.UsualSections.Select(name =>
            KeyValuePair.Create(Slug.Create(name), new Term { Names = [name] })
        );
        foreach (var edition in editions)
        {
            foreach (var (key, term) in sections.Concat(hasNavigation ? [] : usual))
                Add(edition, term.Names, key, term);
            // Articles of another edition may name a top-level section in their own language.
            foreach (var (key, term) in sections.Where(section => section.Value.Names.Count == 1))
                if (term.FindEditionName(edition.Language) is { } name)
                    Add(edition, [name], key, term);
        }

        void Add(Edition edition, IReadOnlyList<string> names, string key, Term term)
        {
            var address = ArticleAddress.CreateSectionPath(names, edition.Segment, site);
            var rank = taxonomy.GetRank(key, hasNavigation);
            // A record that only describes the translated name does not take the section's place.
            if (ranks.TryGetValue(address, out var known) && (known <= rank || terms[address].Term.IsHidden))
                return;
            terms[address] = (term, edition.Segment.Length > 0 ? term.FindEditionName(edition.Language) : null);
            ranks[address] = rank;
        }
    }

    /// <summary>The section's record or entry; null if it has neither.</summary>
    public Term? Find(string address) => terms.GetValueOrDefault(address).Term;

    /// <summary>The section's own name in an edition other than the first; null if it has none.</summary>
    public string? FindEditionName(string address) => terms.GetValueOrDefault(address).EditionName;

    /// <summary>The number by which a section is sorted among its siblings.</summary>
    public int GetRank(Section section) => ranks.GetValueOrDefault(section.Address, int.MaxValue);

    /// <summary>
    /// The siblings that links may show. A navigation that somebody has chosen has only the listed sections. Another
    /// edition shows its own sections until one of the listed ones has an article there.
    /// </summary>
    public IEnumerable<Section> SelectShown(IReadOnlyList<Section> siblings)
    {
        var isChosen =
            hasNavigation
            && siblings is [{ Names.Count: 1 } first, ..]
            && (first.Edition.Length == 0 || siblings.Any(IsListed));
        return siblings.Where(section => Find(section.Address)?.IsHidden != true && (!isChosen || IsListed(section)));
    }

    private bool IsListed(Section section) => Find(section.Address)?.Position > 0;
}
