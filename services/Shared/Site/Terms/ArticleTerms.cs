using Broadsheet.Contracts;

namespace Broadsheet.Site.Terms;

/// <summary>Applies the editors' decisions about terms to an article.</summary>
public static class ArticleTerms
{
    /// <summary>The article with today's names of its section, topics and authors; itself if it has them.</summary>
    public static Article Refile(this Taxonomy taxonomy, Article article)
    {
        var section = taxonomy.Resolve(TermKind.Section, article.Section);
        var topics = Rename(taxonomy, TermKind.Topic, article.Topics);
        var authors = Rename(taxonomy, TermKind.Author, [.. article.Bylines.Select(byline => byline.Name)]);
        return section.SequenceEqual(article.Section) && topics is null && authors is null
            ? article
            : article with
            {
                Section = section,
                Topics = topics ?? article.Topics,
                Bylines = authors is null ? article.Bylines : [.. authors.Select(name => new Byline { Name = name })],
            };
    }

    /// <summary>The article as readers get it: without its hidden topics.</summary>
    public static Article RemoveHiddenTopics(this Taxonomy taxonomy, Article article) =>
        taxonomy.GetRecords(TermKind.Topic).Count > 0
        && article.Topics.Any(topic => taxonomy.IsHidden(TermKind.Topic, topic))
            ? article with
            {
                Topics = [.. article.Topics.Where(topic => !taxonomy.IsHidden(TermKind.Topic, topic))],
            }
            : article;

    /// <summary>Whether the topic or author with this name is hidden.</summary>
    public static bool IsHidden(this Taxonomy taxonomy, TermKind kind, string name) =>
        taxonomy.Find(kind, NameKey.Create(name)) is { IsHidden: true };

    // Null if no name changes. An article that had both names of a merge keeps one.
    private static List<string>? Rename(Taxonomy taxonomy, TermKind kind, IReadOnlyList<string> names)
    {
        var renamed = names.Select(name => taxonomy.Resolve(kind, [name])[0]).ToList();
        return renamed.SequenceEqual(names) ? null : [.. renamed.Distinct()];
    }
}
