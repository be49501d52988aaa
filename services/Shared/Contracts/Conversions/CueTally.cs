namespace Broadsheet.Contracts;

/// <summary>Counts the cues of a text track, to tell subtitles from the log of a flight.</summary>
public sealed class CueTally
{
    private int readings;
    private int others;

    /// <summary>Whether most cues are positions.</summary>
    public bool IsPositionLog => readings > others;

    /// <summary>The kind of the track. One that was blanked earlier has nothing that a reader would miss.</summary>
    public OmissionKind Kind => IsPositionLog || others == 0 ? OmissionKind.Data : OmissionKind.Subtitles;

    public void Add(params IEnumerable<string> cues)
    {
        foreach (var cue in cues)
            if (Coordinates.IsReading(cue))
                readings++;
            else
                others++;
    }
}
