using System.Text;
using System.Text.Json.Nodes;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>
/// Our analysers' terms as a text, from which the built-in filters of OpenSearch restore the same terms at the same
/// positions. So OpenSearch needs no plugin and knows no language.
/// </summary>
internal sealed class TokenText
{
    /// <summary>The name of the analyser in <see cref="CreateAnalysis"/>.</summary>
    public const string Analyzer = "tokens";

    // A space begins the next position. No term has these signs, because Escape replaces them.
    private const char SamePosition = '|';
    private const char EmptyPosition = '~';
    private const char Replacement = '?';

    private readonly StringBuilder text = new();

    /// <summary>The settings of the analyser that reads such a text.</summary>
    public static JsonNode CreateAnalysis() =>
        JsonNode.Parse(
            $$"""
            {
              "analyzer": {
                "{{Analyzer}}": { "tokenizer": "positions", "filter": ["same_position", "empty_position"] }
              },
              "tokenizer": { "positions": { "type": "whitespace", "max_token_length": 1048576 } },
              "filter": {
                "same_position": {
                  "type": "pattern_capture", "patterns": ["([^{{SamePosition}}]+)"], "preserve_original": false
                },
                "empty_position": { "type": "stop", "stopwords": ["{{EmptyPosition}}"] }
              }
            }
            """
        )!;

    /// <summary>A term as OpenSearch stores it. Nearly all stay as they are.</summary>
    public static string Escape(string term) =>
        term.Length == 0 ? $"{Replacement}"
        : term.Any(IsReserved) ? string.Concat(term.Select(letter => IsReserved(letter) ? Replacement : letter))
        : term;

    /// <summary>Adds a term, a number of positions after the one before.</summary>
    public void Append(string term, int increment)
    {
        if (text.Length > 0)
        {
            for (var skipped = 1; skipped < increment; skipped++)
                text.Append(' ').Append(EmptyPosition);
            text.Append(increment == 0 ? SamePosition : ' ');
        }
        text.Append(Escape(term));
    }

    /// <inheritdoc />
    public override string ToString() => text.ToString();

    private static bool IsReserved(char letter) =>
        letter <= ' ' || letter == SamePosition || letter == EmptyPosition || char.IsWhiteSpace(letter);
}
