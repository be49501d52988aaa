using System.Text;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Search.Language;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Lucene.Net.Documents;
using Lucene.Net.Search;
using Lucene.Net.Util;

namespace Broadsheet.Search.Indexing;

/// <summary>The data of an article that search results need, as plain text.</summary>
internal sealed record IndexedArticle
{
    // Chosen by measurements on judged collections.
    private const int HeadlineWeight = 3;

    // Extracts come from the first twenty pages or so of a text; reading more would cost more than it helps.
    private const int MaxTextLength = 50_000;

    private static readonly HashSet<string> StoredFields = [IndexFields.Article];

    // Separators that no section name contains.
    private const char BetweenNames = '\u001f',
        BetweenLevels = '\u001e';

    /// <inheritdoc cref="Article.Id"/>
    public required string Id { get; init; }

    /// <inheritdoc cref="Article.Path"/>
    public required string Path { get; init; }

    /// <inheritdoc cref="Article.Language"/>
    public required string Language { get; init; }

    /// <inheritdoc cref="Article.Section"/>
    public required IReadOnlyList<string> Section { get; init; }

    /// <inheritdoc cref="Article.Headline"/>
    public required string Headline { get; init; }

    /// <inheritdoc cref="Article.Standfirst"/>
    public string? Standfirst { get; init; }

    /// <summary>
    /// The beginning of the text of the body, one line per block. The posts of a live blog follow, newest first, see
    /// <see cref="Posts"/>.
    /// </summary>
    public required string Text { get; init; }

    /// <summary>The posts of a live blog, each with the place in <see cref="Text"/> where it begins.</summary>
    public IReadOnlyList<PostPlace> Posts { get; init; } = [];

    /// <inheritdoc cref="Article.FirstPublished"/>
    public required DateTimeOffset FirstPublished { get; init; }

    /// <inheritdoc cref="Article.Updated"/>
    public required DateTimeOffset Updated { get; init; }

    /// <summary>The name of its source.</summary>
    public required string Source { get; init; }

    /// <inheritdoc cref="Article.SponsoredBy"/>
    public string? SponsoredBy { get; init; }

    /// <inheritdoc cref="ArticleHit.IsRetracted"/>
    public bool? IsRetracted { get; init; }

    /// <summary>The keys of its topics.</summary>
    public IReadOnlyList<string> Topics { get; init; } = [];

    /// <inheritdoc cref="Article.Story"/>
    public string? Story { get; init; }

    /// <summary>Reads an article that <see cref="DocumentOf"/> wrote; null if it is withdrawn.</summary>
    public static IndexedArticle? Find(IndexSearcher searcher, int document) =>
        searcher.Doc(document, StoredFields).GetBinaryValue(IndexFields.Article) is { } json
            ? JsonSerializer.Deserialize<IndexedArticle>(
                json.Bytes.AsSpan(json.Offset, json.Length),
                JsonDefaults.Options
            )
            : null;

    /// <summary>
    /// Creates the index document of an article, and of its posts if it is a live blog. A withdrawn article cannot be
    /// found; its document holds the version, which keeps late older versions from restoring it.
    /// </summary>
    /// <remarks>
    /// All text goes into one field, not one per part or language, so that BM25 weighs an article as a whole. Repeated
    /// words count less, whichever part they are in (as in BM25F). Lengths and frequencies come from all articles, so
    /// languages with few articles are scored fairly too. The headline is added several times to give it more weight.
    /// </remarks>
    public static Document DocumentOf(Article article, IndexedLiveBlog? liveBlog = null)
    {
        var document = new Document
        {
            new StringField(IndexFields.Id, article.Id, Field.Store.NO),
            new NumericDocValuesField(IndexFields.Version, article.Version),
        };
        if (liveBlog is not null)
            document.Add(liveBlog.ToField());
        if (article.Status == ArticleStatus.Withdrawn)
            return document;

        var (whole, wholePosts) = JoinTexts(article, liveBlog);
        // Extracts quote no captions, because the right to a picture can end without a new version of its article.
        var body = article.Pictures.Aggregate(article.Body, (rest, picture) =>
            BodyPictures.Remove(rest, picture.Address)
        );
        var (text, posts) =
            body == article.Body ? (whole, wholePosts) : JoinTexts(article with { Body = body }, liveBlog);
        var indexed = new IndexedArticle
        {
            Id = article.Id,
            Path = article.Path ?? throw new ArgumentException("An article that Storage has published has a path."),
            Language = article.Language,
            Section = article.Section,
            Headline = HtmlText.CleanText(article.Headline),
            Standfirst = article.Standfirst is { } standfirst ? HtmlText.CleanText(standfirst) : null,
            Text = text.Length > MaxTextLength ? text[..MaxTextLength] : text,
            Posts = posts,
            FirstPublished = article.FirstPublished,
            Updated = article.Updated,
            Source = article.Source.Name,
            SponsoredBy = article.SponsoredBy,
            IsRetracted = article.IsRetracted() ? true : null,
            Topics = [.. article.Topics.Select(NameKey.Create).Where(topic => topic.Length > 0).Distinct()],
            Story = article.Story is { Length: > 0 } name ? name : null,
        };
        document.Add(
            new StoredField(IndexFields.Article, JsonSerializer.SerializeToUtf8Bytes(indexed, JsonDefaults.Options))
        );
        document.Add(new SortedDocValuesField(IndexFields.Id, new BytesRef(article.Id)));
        document.Add(new StringField(IndexFields.Language, TextAnalyzer.LanguageOf(article.Language), Field.Store.NO));
        var published = article.FirstPublished.ToUnixTimeMilliseconds();
        document.Add(new Int64Field(IndexFields.FirstPublished, published, Field.Store.NO));
        document.Add(new NumericDocValuesField(IndexFields.FirstPublished, published));
        foreach (var topic in indexed.Topics)
            document.Add(new StringField(IndexFields.Topic, topic, Field.Store.NO));
        if (indexed.Story is { } story)
        {
            document.Add(new StringField(IndexFields.Story, story, Field.Store.NO));
            document.Add(new SortedDocValuesField(IndexFields.Story, new BytesRef(story)));
        }
        if (article.Pictures.Any(picture => picture.MediaId is not null))
            document.Add(new NumericDocValuesField(IndexFields.HasPicture, 1));
        var levels = Levels(article).ToList();
        foreach (var (address, _) in levels)
            document.Add(new StringField(IndexFields.Section, Decoded(address), Field.Store.NO));
        // All levels are one value, so there are only as many values as sections. A search then counts one value per
        // article.
        document.Add(
            new SortedDocValuesField(
                IndexFields.Levels,
                new BytesRef(string.Join(BetweenLevels, levels.Select(level => level.Level)))
            )
        );

        var longWords = new HashSet<string>();
        Add(indexed.Headline, HeadlineWeight);
        if (indexed.Standfirst is { } summary)
            Add(summary, 1);
        Add(whole, 1);
        IEnumerable<string?> otherTexts =
        [
            .. article.KeyPoints ?? [],
            article.Dateline,
            .. article.Bylines.Select(byline => byline.Name),
            .. article.Topics,
            .. article.Section,
            .. article.Pictures.Select(picture => picture.Caption),
            .. (liveBlog?.PublishedPosts ?? []).SelectMany(post => post.Pictures).Select(picture => picture.Caption),
            .. article.Videos.SelectMany(video => new[] { video.Title, video.Caption }),
        ];
        foreach (var part in otherTexts.OfType<string>())
            Add(HtmlText.CleanText(part), 1);
        // For matching only. Extracts, spelling suggestions and quoted phrases read other fields.
        if (article.Restricted is { } restricted)
            document.Add(
                new TextField(IndexFields.Text, TextFolding.Fold(HtmlText.ExtractText(restricted.Body)), Field.Store.NO)
            );
        foreach (var word in longWords)
            document.Add(new StringField(IndexFields.LongWords, word, Field.Store.NO));
        return document;

        void Add(string part, int weight)
        {
            var text = TextFolding.Fold(part);
            var variants = WordVariants.FindAll(TextAnalyzer.LanguageOf(article.Language), text);
            longWords.UnionWith(LongWord.FindTerms(TextAnalyzer.LanguageOf(article.Language), text));
            for (var copy = 0; copy < weight; copy++)
            {
                document.Add(new TextField(IndexFields.Text, text, Field.Store.NO));
                if (variants.Count > 0)
                    document.Add(new TextField(IndexFields.Text, new SamePositionTokenStream(variants)));
            }
            document.Add(new TextField(IndexFields.Exact, text, Field.Store.NO));
        }
    }

    /// <summary>
    /// Finds the part of <see cref="Text"/> around a place: a post, whose id comes with it, or the article's own text.
    /// </summary>
    public (string? PostId, Range Range) FindPart(int place)
    {
        var post = Posts.LastOrDefault(post => post.Start <= place);
        // A line end stands between two parts.
        var end = Posts.FirstOrDefault(post => post.Start > place) is { } next ? next.Start - 1 : Text.Length;
        return (post?.Id, (post?.Start ?? 0)..Math.Min(end, Text.Length));
    }

    private static (string Text, IReadOnlyList<PostPlace> Posts) JoinTexts(Article article, IndexedLiveBlog? liveBlog)
    {
        var text = new StringBuilder(HtmlText.ExtractText(PlacedRecordings.RemoveUnnamed(article.Body)));
        var posts = new List<PostPlace>();
        foreach (var post in liveBlog?.PublishedPosts ?? [])
        {
            if (text.Length > 0)
                text.Append('\n');
            posts.Add(new PostPlace(post.Id, text.Length));
            if (post.Headline is { } headline)
                text.Append(HtmlText.CleanText(headline)).Append('\n');
            text.Append(HtmlText.ExtractText(post.Body));
        }
        return (text.ToString(), posts);
    }

    /// <summary>Normalises a section path for comparison.</summary>
    public static string Decoded(string address) => Uri.UnescapeDataString(address.Trim('/')).ToLowerInvariant();

    /// <summary>Splits a value of <see cref="IndexFields.Levels"/> into sections, for <see cref="Level"/>.</summary>
    public static string[] LevelsOf(string value) => value.Split(BetweenLevels, StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Parses a section: its path as in addresses, and its names, outermost first.</summary>
    public static (string Address, string[] Names) Level(string value)
    {
        var parts = value.Split(BetweenNames);
        return (parts[0], parts[1..]);
    }

    private static IEnumerable<(string Address, string Level)> Levels(Article article)
    {
        var segments = ArticleAddress.GetSectionPath(article).Split('/').Select(Uri.EscapeDataString).ToList();
        var editionSegments = ArticleAddress.GetEdition(article).Length > 0 ? 1 : 0;
        for (var depth = 1; depth <= Math.Min(article.Section.Count, segments.Count - editionSegments); depth++)
        {
            var address = string.Join('/', segments.Take(editionSegments + depth));
            yield return (
                address,
                string.Join(
                    BetweenNames,
                    article
                        .Section.Take(depth)
                        .Select(name => name.Replace(BetweenNames, ' ').Replace(BetweenLevels, ' '))
                        .Prepend(address)
                )
            );
        }
    }
}
