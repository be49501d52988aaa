using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives;

/// <summary>Reads an export that arrives where only articles can be taken, such as a polled URL.</summary>
internal static class ArchiveDocument
{
    /// <summary>The published and scheduled posts, and a sentence for everything else.</summary>
    public static Result<AgencyDocument> Read(string text)
    {
        using var stream = new MemoryStream(Encoding.UTF8.GetBytes(text));
        if (Archive.Open(stream) is var opened && !opened.Ok)
            return opened.Problem;
        var (archive, items, dropped) = (opened.Value, new List<ArticleDraft>(), new List<string>());
        var first = archive.Counts.Total - archive.Counts.Pages - archive.Counts.Posts;
        foreach (var post in archive.ReadEntries(first).Cast<ArchivePost>())
        {
            ReadingBudget.ThrowIfExceeded();
            var name = $"“{post.Draft.Headline}”";
            if ((post.IsPage ? "It is a static page." : post.Reason) is { } reason)
                dropped.Add($"{name} was left out. {reason} An import keeps it.");
            else
            {
                items.Add(post.Draft);
                dropped.AddRange(post.Notes.Where(note => note.IsLoss).Select(note => $"{name}: {note.Text}"));
            }
        }
        return items.Count > 0
            ? new AgencyDocument(items, dropped)
            : new Problem(dropped.FirstOrDefault() ?? "The export has no posts.");
    }
}
