namespace Broadsheet.Contracts;

/// <summary>Measures how far a mistyped name is from a known one.</summary>
public static class EditDistance
{
    /// <summary>The optimal string alignment distance: two swapped letters are one edit.</summary>
    public static int Count(string from, string to)
    {
        var edits = new int[from.Length + 1][];
        edits[0] = [.. Enumerable.Range(0, to.Length + 1)];
        for (var row = 1; row <= from.Length; row++)
        {
            edits[row] = new int[to.Length + 1];
            edits[row][0] = row;
            for (var column = 1; column <= to.Length; column++)
            {
                var replaced = edits[row - 1][column - 1] + (from[row - 1] == to[column - 1] ? 0 : 1);
                var addedOrRemoved = Math.Min(edits[row - 1][column], edits[row][column - 1]) + 1;
                var fewest = Math.Min(replaced, addedOrRemoved);
                if (row > 1 && column > 1 && from[row - 1] == to[column - 2] && from[row - 2] == to[column - 1])
                    fewest = Math.Min(fewest, edits[row - 2][column - 2] + 1);
                edits[row][column] = fewest;
            }
        }
        return edits[from.Length][to.Length];
    }
}
