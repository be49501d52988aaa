using Broadsheet.Formats.Text;
using Broadsheet.Hosting.Backup;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Terms;

/// <summary>Adds the terms of an archive, and tells their URLs. Names are cleaned as those in articles are.</summary>
internal sealed class TermImporter(SiteRecordStore store, IOptions<SiteOptions> site)
{
    /// <summary>
    /// Adds the terms that the site never had, and returns their number. New top-level sections go to the end of a
    /// navigation that somebody has chosen; any other shows them by itself.
    /// </summary>
    public async Task<int> AddMissingAsync(
        IEnumerable<ImportedSection> sections,
        IEnumerable<ImportedTopic> topics,
        IEnumerable<ImportedAuthor> authors,
        CancellationToken cancellation
    )
    {
        var taxonomy = site.Value.GetTaxonomy();
        var described = sections.Select(section => Describe(CleanSection(section.Names), section.Description)).ToList();
        var parents = described.SelectMany(section =>
            section.Names.SkipLast(1).Select((_, depth) => Describe([.. section.Names.Take(depth + 1)], null))
        );
        var newSections = SelectNew(taxonomy, TermKind.Section, described.Concat(parents));
        var last = taxonomy.ListSections().Max(section => section.Value.Names.Count == 1 ? section.Value.Position : 0);
        foreach (
            var (key, section) in newSections.Where(section => last > 0 && section.Value.Names.Count == 1).ToList()
        )
            newSections[key] = section with { Position = ++last };
        var newTopics = SelectNew(
            taxonomy,
            TermKind.Topic,
            topics.Select(topic =>
                Describe(CleanName(topic.Name), topic.Description) with
                {
                    IsHidden = topic.IsHidden,
                }
            )
        );
        var newAuthors = SelectNew(
            taxonomy,
            TermKind.Author,
            authors.Select(author =>
                Describe(CleanName(author.Name), author.About) with
                {
                    Role = PlainText.ToLine(author.Role, TermFields.MaxRole),
                    Photo = author.Photo is { Length: > 0 } photo ? TermPhoto.Create(photo).Value : null,
                }
            )
        );
        return await store.AddMissingAsync(Term.GetRecordKind(TermKind.Section), newSections, cancellation)
            + await store.AddMissingAsync(Term.GetRecordKind(TermKind.Topic), newTopics, cancellation)
            + await store.AddMissingAsync(Term.GetRecordKind(TermKind.Author), newAuthors, cancellation);
    }

    /// <summary>The percent-encoded path of a section's page for articles in a language; null without a name.</summary>
    public string? GetSectionPath(IReadOnlyList<string> names, string language) =>
        GetPath(TermKind.Section, CleanSection(names), language);

    /// <summary>The same for a topic.</summary>
    public string? GetTopicPath(string name, string language) => GetPath(TermKind.Topic, CleanName(name), language);

    /// <summary>The same for an author.</summary>
    public string? GetAuthorPath(string name, string language) => GetPath(TermKind.Author, CleanName(name), language);

    private static Dictionary<string, Term> SelectNew(Taxonomy taxonomy, TermKind kind, IEnumerable<Term> terms)
    {
        var missing = new Dictionary<string, Term>();
        foreach (var term in terms.Where(term => term.Names.Count > 0))
        {
            var key = Term.GetKey(kind, term.Names);
            var isMoved = Term.GetKey(kind, taxonomy.Resolve(kind, term.Names)) != key;
            if (key.Length > 0 && !isMoved && taxonomy.Find(kind, key) is null)
                missing.TryAdd(key, term);
        }
        return missing;
    }

    private static Term Describe(IReadOnlyList<string> names, string? description) =>
        new() { Names = names, Description = PlainText.ToLine(description, TermFields.MaxDescription) };

    private static string[] CleanSection(IReadOnlyList<string> names) =>
        [.. SectionPathParser.Split(names).SelectMany(CleanName).Take(TermFields.MaxLevels)];

    private static string[] CleanName(string name) =>
        PlainText.ToLine(name, TermFields.MaxName) is { } line && line.Any(char.IsLetterOrDigit) ? [line] : [];

    private string? GetPath(TermKind kind, string[] names, string language)
    {
        var options = site.Value;
        return names.Length == 0 || Term.GetKey(kind, names).Length == 0
            ? null
            : TermAddress.GetPath(
                options,
                kind,
                options.GetTaxonomy().Resolve(kind, names),
                options.EditionFor(language)?.Segment ?? ""
            );
    }
}
