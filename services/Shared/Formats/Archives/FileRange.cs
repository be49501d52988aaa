namespace Broadsheet.Formats.Archives;

/// <summary>A part of an <see cref="ArchiveFile"/>, in its code units.</summary>
internal readonly record struct FileRange(long Start, int Length);
