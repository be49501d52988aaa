using System.Text.RegularExpressions;
using Xunit;

namespace Broadsheet.Tests.KiotaClient;

/// <summary>Reads a list page by page, following its <c>Link</c> header.</summary>
internal sealed partial class ListPager(SiteConnection site)
{
    /// <summary>
    /// Checks that short pages together have the entries of one long page, in the same order. Prints the list's path
    /// and the number of its entries.
    /// </summary>
    public async Task CheckAsync<TPage, TKey>(
        Func<int, Task<TPage?>> getFirst,
        Func<string, Task<TPage?>> getNext,
        Func<TPage, IEnumerable<TKey>?> listKeys,
        int wholeLimit = 50
    )
        where TPage : class
    {
        var expected = ReadKeys(await getFirst(wholeLimit));
        var path = site.LastUrl.AbsolutePath;
        Assert.True(FindNext() is null, $"{path} does not fit on one page.");
        Assert.True(expected.Distinct().Count() == expected.Count, $"{path} has entries with the same key.");

        foreach (var limit in (int[])[1, 2])
        {
            var found = new List<TKey>();
            var visited = new HashSet<string>();
            var page = await getFirst(limit);
            while (true)
            {
                var keys = ReadKeys(page);
                Assert.True(keys.Count <= limit, $"{path} ignores limit={limit}.");
                found.AddRange(keys);
                var next = FindNext();
                if (next is null)
                    break;
                Assert.True(visited.Add(next), $"{next} comes twice.");
                page = await getNext(next);
            }
            Assert.True(
                found.SequenceEqual(expected),
                $"{path} has {string.Join(", ", expected)}, but with limit={limit} {string.Join(", ", found)}."
            );
        }
        Console.WriteLine($"{path} {expected.Count}");

        List<TKey> ReadKeys(TPage? page)
        {
            Assert.NotNull(page);
            var keys = listKeys(page);
            Assert.NotNull(keys);
            return [.. keys];
        }
    }

    private string? FindNext()
    {
        var header = site.FindHeader("Link");
        if (header is null)
            return null;
        var link = NextLink().Match(header);
        Assert.True(link.Success, $"{site.LastUrl} has the Link {header}.");
        return new Uri(site.LastUrl, link.Groups[1].Value).AbsoluteUri;
    }

    [GeneratedRegex("<([^>]+)>; rel=\"next\"")]
    private static partial Regex NextLink();
}
