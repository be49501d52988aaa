using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using DiffPlex;
using DiffPlex.Chunkers;
using DiffPlex.Model;

namespace Broadsheet.Text;

/// <summary>
/// Compares two texts by paragraphs, then the changed paragraphs by words. The cost of a comparison grows with the
/// square of its length, so all share a budget. A passage beyond it counts as removed and added as a whole.
/// </summary>
public sealed partial class TextComparer(CancellationToken cancellation)
{
    private readonly List<(string Kind, StringBuilder Text)> runs = [];

    // Squared numbers of pieces: enough for one rewritten passage of 5,000 words, or for thousands of paragraphs.
    private long budget = 500_000_000;

    /// <summary>Whether a passage was beyond the budget.</summary>
    public bool IsCoarse { get; private set; }

    /// <summary>All words of two texts that have a paragraph on each line.</summary>
    public IReadOnlyList<TextChange> Compare(string from, string to)
    {
        ComparePieces(from, to, new LineEndingsPreservingChunker(), CompareParagraphs);
        return [.. runs.Select(run => new TextChange(run.Kind, run.Text.ToString()))];
    }

    /// <summary>The words of an article with a line for each block, as readers see it.</summary>
    public static string ToLines(string? headline, string? standfirst, string body) =>
        string.Join(
            '\n',
            new[] { headline, standfirst }
                .OfType<string>()
                .Concat(BlockEnd().Split(body).Select(block => WebUtility.HtmlDecode(Tag().Replace(block, ""))))
                .Select(line => line.ReplaceLineEndings(" ").Trim())
                .Where(line => line.Length > 0)
        );

    [GeneratedRegex(
        "</(?:p|h[2-4]|li|blockquote|(?:fig)?caption|d[td]|summary|pre|tr)>|<(?:br|hr)>",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex BlockEnd();

    [GeneratedRegex("<[^<>]*>", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Tag();

    private void CompareParagraphs(string[] from, string[] to)
    {
        var pairs = from.Length == to.Length ? from.Zip(to) : [(string.Concat(from), string.Concat(to))];
        foreach (var (before, after) in pairs)
            ComparePieces(before, after, new DelimiterChunker([' ', '\n']), Replace);
    }

    private void ComparePieces(string from, string to, IChunker chunker, Action<string[], string[]> compareChanged)
    {
        cancellation.ThrowIfCancellationRequested();
        if (from.Length == 0 || to.Length == 0)
        {
            Replace([from], [to]);
            return;
        }
        var (before, after) = (chunker.Chunk(from).ToArray(), chunker.Chunk(to).ToArray());
        var start = before.AsSpan().CommonPrefixLength(after);
        var end = 0;
        while (start + end < Math.Min(before.Length, after.Length) && before[^(end + 1)] == after[^(end + 1)])
            end++;
        Add("same", before[..start]);
        CompareWithinBudget(before[start..^end], after[start..^end], chunker, compareChanged);
        Add("same", before[^end..]);
    }

    private void CompareWithinBudget(
        string[] from,
        string[] to,
        IChunker chunker,
        Action<string[], string[]> compareChanged
    )
    {
        var cost = (long)(from.Length + to.Length) * (from.Length + to.Length);
        if (cost > budget)
        {
            IsCoarse = true;
            Replace(from, to);
            return;
        }
        budget -= cost;
        var diff = Differ.Instance.CreateDiffs(string.Concat(from), string.Concat(to), false, false, chunker);
        var (before, after, position) = (diff.PiecesOld.ToArray(), diff.PiecesNew.ToArray(), 0);
        foreach (var block in JoinAcrossSpaces(diff))
        {
            Add("same", before[position..block.DeleteStartA]);
            position = block.DeleteStartA + block.DeleteCountA;
            compareChanged(
                before[block.DeleteStartA..position],
                after[block.InsertStartB..(block.InsertStartB + block.InsertCountB)]
            );
        }
        Add("same", before[position..]);
    }

    // A space that two rewritten phrases share would cut them into single words.
    private static List<DiffBlock> JoinAcrossSpaces(DiffResult diff)
    {
        var blocks = new List<DiffBlock>();
        foreach (var block in diff.DiffBlocks)
            if (
                blocks is [.., var last]
                && last.DeleteStartA + last.DeleteCountA == block.DeleteStartA - 1
                && diff.PiecesOld[block.DeleteStartA - 1] == " "
            )
                blocks[^1] = new(
                    last.DeleteStartA,
                    last.DeleteCountA + 1 + block.DeleteCountA,
                    last.InsertStartB,
                    last.InsertCountB + 1 + block.InsertCountB
                );
            else
                blocks.Add(block);
        return blocks;
    }

    private void Replace(string[] from, string[] to)
    {
        Add("removed", from);
        Add("added", to);
    }

    private void Add(string kind, string[] pieces)
    {
        if (string.Concat(pieces) is not { Length: > 0 } text)
            return;
        if (runs.Count == 0 || runs[^1].Kind != kind)
            runs.Add((kind, new StringBuilder()));
        runs[^1].Text.Append(text);
    }
}
