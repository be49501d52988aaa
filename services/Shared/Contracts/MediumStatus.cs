namespace Broadsheet.Contracts;

/// <summary>The state of a picture in Storage.</summary>
/// <param name="Id">Id of the medium.</param>
/// <param name="IsStored">False if it was killed, erased or never stored.</param>
/// <param name="IsWithdrawn">Whether only withdrawn articles use it, so that readers cannot load it.</param>
public sealed record MediumStatus(string Id, bool IsStored, bool IsWithdrawn);
