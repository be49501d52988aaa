using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Web;

/// <summary>
/// The cursor of a list that is read whole and has no sort key. It names the entries on both sides of the cut, so it
/// stays valid when a client deletes those that it has read.
/// </summary>
public static class NeighbourCursor
{
    public const string Pattern = "[A-Za-z0-9_-]{16}";

    internal const int Length = 16;

    private const int HashBytes = 6;

    /// <summary>The rejection of a cursor whose two entries are both gone, or never existed.</summary>
    public static Problem Lost { get; } =
        Paging.BadCursor with
        {
            Detail = "after: the list has no such place. Begin again at its first page.",
        };

    public static string Create(string lastKey, string nextKey) => Hash(lastKey) + Hash(nextKey);

    /// <summary>The index at which a list with these keys goes on; null if the cursor is <see cref="Lost"/>.</summary>
    public static int? FindStart(IEnumerable<string> keys, string cursor)
    {
        var hashes = keys.Select(Hash).ToList();
        var last = hashes.IndexOf(cursor[..(Length / 2)]);
        var next = hashes.IndexOf(cursor[(Length / 2)..]);
        return (last, next) switch
        {
            (< 0, < 0) => null,
            (< 0, _) => next,
            (_, < 0) => last + 1,
            // If one of the two has moved, the earlier place repeats entries, where the later one would skip some.
            _ => Math.Min(last + 1, next),
        };
    }

    private static string Hash(string key) =>
        Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes(key)).AsSpan(0, HashBytes));
}
