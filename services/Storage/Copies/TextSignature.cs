using System.Globalization;
using System.Net;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Copies;

/// <summary>
/// The normalised words of a text, for finding copies: lower case, without markup, punctuation and accents. Texts are
/// compared by shingles, runs of five words (five characters in Chinese and Japanese). Their similarity is the Jaccard
/// index of the shingles: 1 for equal texts.
/// </summary>
internal sealed class TextSignature
{
    /// <summary>Texts with fewer words are not compared: they may be equal by chance, like "No change.".</summary>
    public const int MinWords = 20;

    /// <summary>Minimum similarity of near copies.</summary>
    public const double CopyThreshold = 0.8;

    private const int ShingleWords = 5;

    // MinHash with locality-sensitive hashing (Broder 1997; Leskovec, Rajaraman, Ullman, Mining of Massive Datasets,
    // 3.4): 12 bands of 4 hashes. Two texts of similarity s share a band with probability 1 - (1 - s^4)^12: 0.998 at
    // 0.8, 0.15 at 0.35. Bands only select candidates. The decision compares all shingles, so it has no sampling error.
    private const int BandCount = 12;
    private const int HashesInBand = 4;

    private static readonly (ulong Factor, ulong Term)[] Hashes =
    [
        .. Enumerable
            .Range(1, BandCount * HashesInBand)
            .Select(number => (Mix((ulong)number) | 1, Mix((ulong)number << 32))),
    ];

    private readonly List<ulong> words = [];
    private HashSet<ulong>? shingles;
    private long[]? bands;

    private TextSignature() { }

    /// <summary>Whether the text has enough words to compare.</summary>
    public bool IsComparable => words.Count >= MinWords;

    /// <summary>Hash of the text, 32 hexadecimal digits. Equal words have equal keys.</summary>
    public string Key =>
        Convert.ToHexStringLower(SHA256.HashData(MemoryMarshal.AsBytes(words.ToArray().AsSpan())))[..32];

    private HashSet<ulong> Shingles => shingles ??= MakeShingles();

    /// <summary>The signature of an article's body.</summary>
    /// <remarks>Similar posts of an archive, such as a weekly diary, are no copies of each other.</remarks>
    public static TextSignature FromArticle(Article article) => FromHtml(article.IsAsImported() ? "" : article.Body);

    /// <summary>The signature of an HTML fragment.</summary>
    public static TextSignature FromHtml(string html)
    {
        var signature = new TextSignature();
        signature.ReadWords(html);
        return signature;
    }

    /// <summary>Jaccard similarity of two texts, from 0 to 1; 0 if one is too short.</summary>
    public static double GetSimilarity(TextSignature a, TextSignature b) =>
        a.IsComparable && b.IsComparable && CountCommonShingles(a, b) is var common
            ? (double)common / (a.Shingles.Count + b.Shingles.Count - common)
            : 0;

    /// <summary>Share of the shorter text that is also in the longer one, from 0 to 1; 0 if one is too short.</summary>
    public static double GetOverlap(TextSignature a, TextSignature b) =>
        a.IsComparable && b.IsComparable
            ? (double)CountCommonShingles(a, b) / Math.Min(a.Shingles.Count, b.Shingles.Count)
            : 0;

    /// <summary>
    /// Hash bands of the text. Near copies almost always share at least one. Empty if the text is too short.
    /// </summary>
    public IReadOnlyList<long> GetBands()
    {
        if (!IsComparable)
            return [];
        if (bands is not null)
            return bands;
        bands = new long[BandCount];
        ulong[] shingleHashes = [.. Shingles];
        for (var band = 0; band < BandCount; band++)
        {
            var hash = (ulong)band;
            for (var at = 0; at < HashesInBand; at++)
            {
                var (factor, term) = Hashes[band * HashesInBand + at];
                var minHash = ulong.MaxValue;
                foreach (var shingle in shingleHashes)
                    minHash = Math.Min(minHash, shingle * factor + term);
                hash = Mix(hash ^ minHash);
            }
            bands[band] = (long)hash;
        }
        return bands;
    }

    private static int CountCommonShingles(TextSignature a, TextSignature b)
    {
        var (smaller, larger) =
            a.Shingles.Count < b.Shingles.Count ? (a.Shingles, b.Shingles) : (b.Shingles, a.Shingles);
        return smaller.Count(larger.Contains);
    }

    private HashSet<ulong> MakeShingles()
    {
        var hashes = new HashSet<ulong>(words.Count);
        for (var start = 0; start + ShingleWords <= words.Count; start++)
        {
            var hash = 0UL;
            for (var at = 0; at < ShingleWords; at++)
                hash = Mix(hash ^ words[start + at]);
            hashes.Add(hash);
        }
        return hashes;
    }

    // Bodies were sanitised by Ingestion: every '<' begins a tag.
    private void ReadWords(string html)
    {
        var word = 0UL;
        foreach (
            var letter in StreamSafeText
                .Normalise(WebUtility.HtmlDecode(RemoveMarkup(html)), NormalizationForm.FormKD)
                .EnumerateRunes()
        )
        {
            if (Rune.IsLetterOrDigit(letter))
            {
                var isIdeograph =
                    letter.Value
                    is (>= 0x3040 and <= 0x30FF)
                        or (>= 0x3400 and <= 0x9FFF)
                        or (>= 0x20000 and <= 0x323AF);
                if (isIdeograph)
                    EndWord(ref word);
                word = Mix(word ^ (ulong)Rune.ToLowerInvariant(letter).Value);
                if (isIdeograph)
                    EndWord(ref word);
            }
            // Accents and joiners neither end nor change a word.
            else if (
                Rune.GetUnicodeCategory(letter)
                is not (UnicodeCategory.NonSpacingMark or UnicodeCategory.EnclosingMark or UnicodeCategory.Format)
            )
                EndWord(ref word);
        }
        EndWord(ref word);
    }

    private void EndWord(ref ulong word)
    {
        if (word != 0)
            words.Add(word);
        word = 0;
    }

    private static string RemoveMarkup(string html)
    {
        var text = new StringBuilder(html.Length);
        var isInTag = false;
        foreach (var letter in html)
        {
            if (letter == '<')
                text.Append(' ');
            isInTag = letter == '<' || (isInTag && letter != '>');
            if (!isInTag && letter != '>')
                text.Append(letter);
        }
        return text.ToString();
    }

    // SplitMix64 (Steele, Lea, Flood 2014). Must stay the same in every release, because its results are stored.
    private static ulong Mix(ulong value)
    {
        value += 0x9E3779B97F4A7C15;
        value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9;
        value = (value ^ (value >> 27)) * 0x94D049BB133111EB;
        return value ^ (value >> 31);
    }
}
