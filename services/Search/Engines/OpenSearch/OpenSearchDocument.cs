using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Search.Indexing;
using Broadsheet.Search.Language;
using Lucene.Net.Analysis;
using Lucene.Net.Analysis.TokenAttributes;
using Lucene.Net.Index;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>The mapping of the index, and the fields of <see cref="IndexedArticle.DocumentOf"/> as JSON.</summary>
internal static class OpenSearchDocument
{
    /// <summary>The only field of documents that are no articles. It is stored and cannot be searched.</summary>
    public const string StateField = "state";

    // An article's version is the upper half of its document's version. The lower half grows with its posts.
    private const int PostBits = 32;

    /// <summary>The mapping. Only data for results is kept as source; a rebuild reads the rest from Storage.</summary>
    public static JsonNode CreateMapping() =>
        JsonNode.Parse(
            $$"""
            {
              "dynamic": "strict",
              "_source": { "includes": ["{{IndexFields.Article}}", "{{IndexFields.LiveBlog}}", "{{StateField}}"] },
              "properties": {
                "{{IndexFields.Id}}": { "type": "keyword" },
                "{{IndexFields.Version}}": { "type": "long", "index": false },
                "{{IndexFields.Language}}": { "type": "keyword", "doc_values": false },
                "{{IndexFields.Section}}": { "type": "keyword", "doc_values": false },
                "{{IndexFields.Levels}}": { "type": "keyword", "index": false },
                "{{IndexFields.Topic}}": { "type": "keyword", "doc_values": false },
                "{{IndexFields.Story}}": { "type": "keyword" },
                "{{IndexFields.HasPicture}}": { "type": "long", "index": false },
                "{{IndexFields.FirstPublished}}": { "type": "long" },
                "{{IndexFields.Text}}": { "type": "text", "analyzer": "{{TokenText.Analyzer}}" },
                "{{IndexFields.Exact}}": { "type": "text", "analyzer": "{{TokenText.Analyzer}}" },
                "{{IndexFields.LongWords}}": { "type": "keyword" },
                "{{IndexFields.Article}}": { "type": "object", "enabled": false },
                "{{IndexFields.LiveBlog}}": { "type": "object", "enabled": false },
                "{{StateField}}": { "type": "object", "enabled": false }
              }
            }
            """
        )!;

    /// <summary>The external version of an article's document. It grows with every revision of a post.</summary>
    public static long GetVersion(Article article, IEnumerable<LivePost> posts) =>
        ((long)article.Version << PostBits) + posts.Sum(post => (long)post.Revision);

    /// <summary>The version of the article in a document that was read; 0 if there is none.</summary>
    public static int ReadArticleVersion(JsonNode? document) => (int)(((long?)document?["_version"] ?? 0) >> PostBits);

    /// <summary>Reads a stored field of a document; null if either is missing.</summary>
    public static T? Read<T>(JsonNode? document, string field = StateField)
        where T : class => document?["_source"]?[field]?.Deserialize<T>(JsonDefaults.Options);

    /// <summary>Creates a document that is no article.</summary>
    public static byte[] CreateState<T>(T state) =>
        JsonSerializer.SerializeToUtf8Bytes(new Dictionary<string, T> { [StateField] = state }, JsonDefaults.Options);

    /// <summary>Whether a field holds a <see cref="TokenText"/>.</summary>
    public static bool IsAnalyzed(string field) => field is IndexFields.Text or IndexFields.Exact;

    /// <summary>Creates the document of an article. That of a withdrawn one has only its id and version.</summary>
    public static byte[] Create(Article article, IReadOnlyList<LivePost> posts)
    {
        var isLive = article is { Kind: ArticleKind.Live, Status: not ArticleStatus.Withdrawn };
        var analyzer = TextAnalyzer.GetAnalyzer(TextAnalyzer.LanguageOf(article.Language));
        using var output = new MemoryStream();
        using var json = new Utf8JsonWriter(output, new() { Encoder = JsonDefaults.Options.Encoder });
        json.WriteStartObject();
        foreach (
            var values in IndexedArticle
                .DocumentOf(article, isLive ? new(article, posts) : null)
                .GroupBy(field => field.Name)
        )
        {
            json.WritePropertyName(values.Key);
            var first = values.First();
            if (values.Key is IndexFields.Article or IndexFields.LiveBlog)
                json.WriteRawValue(first.GetBinaryValue().Bytes, skipInputValidation: true);
            else if (first.GetInt64Value() is { } number)
                json.WriteNumberValue(number);
            else
                JsonSerializer.Serialize(
                    json,
                    IsAnalyzed(values.Key)
                        ? Analyze(values, analyzer).Select(text => text.ToString())
                        : values
                            .Select(field =>
                                field.GetBinaryValue()?.Utf8ToString()
                                ?? field.GetStringValue(CultureInfo.InvariantCulture)
                            )
                            .Distinct()
                );
        }
        json.WriteEndObject();
        json.Flush();
        return output.ToArray();
    }

    // One text for each part of the article, so that no phrase matches across parts.
    private static List<TokenText> Analyze(IEnumerable<IIndexableField> parts, Analyzer analyzer)
    {
        var texts = new List<TokenText>();
        foreach (var part in parts)
        {
            using var tokens = part.GetTokenStream(analyzer);
            var term = tokens.AddAttribute<ICharTermAttribute>();
            var increment = tokens.AddAttribute<IPositionIncrementAttribute>();
            // Variants join the text before them. In one of their own they would add to the article's length.
            if (tokens is not SamePositionTokenStream)
                texts.Add(new());
            tokens.Reset();
            while (tokens.IncrementToken())
                texts[^1].Append(term.ToString()!, increment.PositionIncrement);
            tokens.End();
        }
        return texts;
    }
}
