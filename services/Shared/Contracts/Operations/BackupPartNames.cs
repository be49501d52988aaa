namespace Broadsheet.Contracts;

/// <summary>Names of a backup's parts, as the API and the command line know them.</summary>
public static class BackupPartNames
{
    /// <summary>The part with the writes that Storage had not confirmed.</summary>
    public const string Acceptances = "acceptances";

    /// <summary>An empty part, to which a restore sends those writes first. They hold back their articles.</summary>
    public const string ParkedAcceptances = "parked-acceptances";

    /// <summary>The part with the ids of erased articles.</summary>
    public const string Erased = "erased-articles";

    /// <summary>The part that lists the pictures.</summary>
    public const string Pictures = "pictures";

    /// <summary>The part with the records of killed pictures.</summary>
    public const string KilledPictures = "killed-pictures";

    /// <summary>Ends the names of the parts whose restore erases people again.</summary>
    public const string ErasedPeople = "erasedPeople";
}
