using DiffPlex;
using DiffPlex.Chunkers;

namespace Broadsheet.Text;

/// <summary>Merges two changes of a body, which has a line for each block.</summary>
public static class BodyMerge
{
    // Comparing takes quadratic time at worst.
    private const int MaxBlocks = 2_000;

    /// <summary>The body with the changes of both sides; null if they overlap.</summary>
    /// <remarks>DiffPlex 1.9's own three-way merge drops some overlapping changes and reports success.</remarks>
    public static string? Merge(string basis, string one, string other)
    {
        if (new[] { basis, one, other }.Any(body => body.AsSpan().Count('\n') > MaxBlocks))
            return null;
        var diffs = new[] { one, other }
            .Select(body => Differ.Instance.CreateDiffs(basis, body, false, false, LineChunker.Instance))
            .ToList();
        var changes = diffs
            .SelectMany(diff =>
                diff.DiffBlocks.Select(change =>
                    (
                        Start: change.DeleteStartA,
                        Count: change.DeleteCountA,
                        Blocks: diff.PiecesNew.Skip(change.InsertStartB).Take(change.InsertCountB)
                    )
                )
            )
            .OrderByDescending(change => change.Start);
        var merged = diffs[0].PiecesOld.ToList();
        var next = int.MaxValue;
        foreach (var (start, count, blocks) in changes)
        {
            // Two insertions at one place have no order, and may be the same text.
            if (start + count > next || start == next)
                return null;
            merged.RemoveRange(start, count);
            merged.InsertRange(start, blocks);
            next = start;
        }
        return string.Join('\n', merged);
    }
}
