namespace Broadsheet.Formats.Archives;

/// <summary>Numbers of an archive's entries, in the order in which they come.</summary>
public sealed record ArchiveCounts(int Categories, int Tags, int Authors, int Attachments, int Pages, int Posts)
{
    public int Total => Categories + Tags + Authors + Attachments + Pages + Posts;
}
