using Broadsheet.Contracts;
using Lucene.Net.Analysis;
using Lucene.Net.Analysis.TokenAttributes;
using Lucene.Net.Documents;
using Lucene.Net.Index;
using Lucene.Net.Search;
using Lucene.Net.Search.Similarities;
using Lucene.Net.Store;

namespace Broadsheet.Newsroom.Help;

/// <summary>
/// Searches the text of the manual. It has a small index of its own in memory, built at the first search, because
/// operators need the help most while the service Search is down.
/// </summary>
internal sealed class HelpSearch : IDisposable
{
    public const int MaxLength = 200;

    private const int MaxHits = 20;
    private const int ShortestCorrected = 5;
    private const int ExcerptLength = 280;

    // The reference names nearly every word somewhere, and would crowd out the guides.
    private const float ReferenceWeight = 0.5f;

    private static readonly (string Name, float Weight, Func<ManualSection, string> Read)[] Fields =
    [
        ("heading", 0.8f, section => section.Heading),
        ("title", 0.4f, section => section.PageTitle),
        ("text", 1f, section => string.Join('\n', section.Passages.Prepend(section.Heading))),
    ];

    private readonly HelpAnalyzer textAnalyzer = new(isForQueries: false);
    private readonly HelpAnalyzer queryAnalyzer = new(isForQueries: true);
    private readonly RAMDirectory directory = new();
    private readonly Lazy<Index> index;

    public HelpSearch() => index = new(BuildIndex);

    /// <summary>The sections that fit a few words or a whole question, the best first.</summary>
    public List<HelpHit> Find(string query)
    {
        var terms = Analyze(queryAnalyzer, query[..Math.Min(query.Length, MaxLength)]);
        var (searcher, entries) = index.Value;
        terms = [.. terms.Select(term => Correct(term, searcher.IndexReader))];
        var anyTerm = new BooleanQuery();
        foreach (var term in terms)
        foreach (var field in Fields)
            anyTerm.Add(new TermQuery(new Term(field.Name, term)) { Boost = field.Weight }, Occur.SHOULD);
        return
        [
            .. searcher
                .Search(anyTerm, entries.Count)
                .ScoreDocs.OrderByDescending(hit => hit.Score * entries[hit.Doc].Weight)
                .Take(MaxHits)
                .Select(hit => entries[hit.Doc].Section)
                .Select(section => new HelpHit(section, ChooseExcerpt(section, terms))),
        ];
    }

    public void Dispose()
    {
        textAnalyzer.Dispose();
        queryAnalyzer.Dispose();
        directory.Dispose();
    }

    // A word that the manual lacks is taken for the one that differs in a single letter.
    private static string Correct(string term, IndexReader reader)
    {
        var typed = new Term("text", term);
        if (term.Length < ShortestCorrected || reader.DocFreq(typed) > 0)
            return term;
        var similar = new FuzzyQuery(typed, maxEdits: 1, prefixLength: 1).Rewrite(reader);
        var found = new HashSet<Term>();
        similar.ExtractTerms(found);
        return found.MaxBy(reader.DocFreq)?.Text ?? term;
    }

    private string ChooseExcerpt(ManualSection section, HashSet<string> terms)
    {
        var passage = section.Passages.MaxBy(passage => Analyze(textAnalyzer, passage).Count(terms.Contains))!;
        if (passage.Length <= ExcerptLength)
            return passage;
        var lastSpace = passage.LastIndexOf(' ', ExcerptLength);
        return passage[..(lastSpace > 0 ? lastSpace : ExcerptLength)] + " …";
    }

    private static HashSet<string> Analyze(Analyzer analyzer, string text)
    {
        using var tokens = analyzer.GetTokenStream("text", text);
        var term = tokens.AddAttribute<ICharTermAttribute>();
        var terms = new HashSet<string>();
        tokens.Reset();
        while (tokens.IncrementToken())
            terms.Add(term.ToString());
        tokens.End();
        return terms;
    }

    private Index BuildIndex()
    {
        // The index only repeats the titles of the other pages.
        List<Entry> entries =
        [
            .. from page in EmbeddedManual.Pages
            where page.Url != ManualUrl.Root
            from section in page.Sections
            where section.Passages.Count > 0
            select new Entry(section, page.IsGuide ? 1 : ReferenceWeight),
        ];
        // Without merges, the number of a document is its place in the list.
        var options = new IndexWriterConfig(HelpAnalyzer.Version, textAnalyzer)
        {
            Similarity = new BM25Similarity(),
            MergePolicy = NoMergePolicy.COMPOUND_FILES,
        };
        using (var writer = new IndexWriter(directory, options))
            foreach (var entry in entries)
                writer.AddDocument(
                    Fields.Select(field => new TextField(field.Name, field.Read(entry.Section), Field.Store.NO))
                );
        return new(new IndexSearcher(DirectoryReader.Open(directory)) { Similarity = options.Similarity }, entries);
    }

    private sealed record Entry(ManualSection Section, float Weight);

    private sealed record Index(IndexSearcher Searcher, List<Entry> Entries);
}
