using System.Reflection;
using System.Text.Json;

namespace Broadsheet.Formats.Text;

/// <summary>Words and phrases from a data file. They match whole words, whatever their case and punctuation.</summary>
public sealed class PhraseList(IEnumerable<string> phrases)
{
    private static readonly JsonSerializerOptions Options = new() { ReadCommentHandling = JsonCommentHandling.Skip };

    private readonly ILookup<string, Word[]> byFirstWord = phrases
        .Select(Word.Split)
        .OrderByDescending(phrase => phrase.Length)
        .ToLookup(phrase => phrase[0].Text);

    /// <summary>Reads an embedded JSON file, in which each field is a list of texts.</summary>
    public static Dictionary<string, string[]> ReadFile(Assembly assembly, string name)
    {
        using var file = assembly.GetManifestResourceStream(name)!;
        return JsonSerializer.Deserialize<Dictionary<string, string[]>>(file, Options)!;
    }

    /// <summary>Number of words of the longest phrase that begins at an index; 0 if there is none.</summary>
    public int Match(Word[] words, int at) =>
        at < 0 || at >= words.Length
            ? 0
            : byFirstWord[words[at].Text]
                .FirstOrDefault(phrase =>
                    phrase
                        .Select(word => word.Text)
                        .SequenceEqual(words.Skip(at).Take(phrase.Length).Select(word => word.Text))
                )
                ?.Length
                ?? 0;

    public bool IsAt(Word[] words, int at) => Match(words, at) > 0;

    public bool IsIn(Word[] words) => Enumerable.Range(0, words.Length).Any(at => IsAt(words, at));
}
