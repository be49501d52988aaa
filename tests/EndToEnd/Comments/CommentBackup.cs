using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Comments;

/// <summary>The backup parts of comments at one moment.</summary>
internal sealed class CommentBackup(Dictionary<string, byte[]> parts)
{
    private static readonly string[] Names =
    [
        "commentThreads",
        "commenters",
        "comments",
        "commentReports",
        "readerMessages",
    ];

    public static async Task<CommentBackup> TakeAsync(TestSite site)
    {
        var parts = new Dictionary<string, byte[]>();
        foreach (var name in Names)
            parts[name] = await site.Operator.GetByteArrayAsync("/api/backup/audience-" + name);
        return new(parts);
    }

    public async Task RestoreAsync(TestSite site)
    {
        foreach (var (name, lines) in parts)
        {
            var reply = await ApiCall.SendAsync(site, "POST /api/backup/audience-" + name, lines);
            Assert.True(reply.Status < 300, reply.Text);
        }
    }
}
