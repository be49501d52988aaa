using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings;

/// <summary>The public files of one recording, and the choice among them.</summary>
/// <param name="First">The file at the recording's own URL.</param>
/// <param name="Derived">The files with URLs of their own.</param>
internal sealed record PublishedFiles(StoredRecording First, IReadOnlyList<StoredRecording> Derived)
{
    /// <summary>The file that readers play.</summary>
    public StoredRecording Main => Derived.Where(file => !file.IsLight()).MaxBy(file => file.GetRevision()) ?? First;

    /// <summary>The light copy of <see cref="Main"/>; null if it has none.</summary>
    public StoredRecording? Light =>
        Derived.FirstOrDefault(file => file.IsLight() && file.GetRevision() == Main.GetRevision());

    /// <summary>The derived files that a later conversion has replaced.</summary>
    public IEnumerable<StoredRecording> Replaced => Derived.Where(file => file != Main && file != Light);

    /// <summary>
    /// The file for a path, which may be the successor of the one that had it; null if the path is none of theirs.
    /// </summary>
    public StoredRecording? Resolve(string path)
    {
        // The first file may have the sound that an editor has replaced, or what could not be blanked in place.
        if (path.Equals(First.GetPath(), StringComparison.OrdinalIgnoreCase))
            return First.IsConverted() || First.Facts.Fault == RecordingFault.HiddenData ? Main : First;
        var name = Path.GetFileName(path);
        if (!Recording.IsDerivedName(name))
            return null;
        return name.StartsWith(StoredRecording.Light, StringComparison.Ordinal) ? Light ?? Main : Main;
    }
}
