namespace Broadsheet.Newsroom.Access;

/// <summary>Marks a write that the audit log need not hear of if it is interrupted.</summary>
/// <param name="Reason">Why no entry can be lost.</param>
internal sealed record UnwatchedWrite(string Reason);
