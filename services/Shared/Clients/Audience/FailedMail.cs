namespace Broadsheet.Clients.Audience;

/// <summary>A mail that has not reached its reader, or may not have.</summary>
/// <param name="Email">The reader's e-mail address; absent if it was erased or changed.</param>
/// <param name="State"><c>waiting</c>, <c>refused</c>, <c>unknown</c> or <c>saved</c>.</param>
/// <param name="Reply">The words of the relay or of the bounce.</param>
/// <param name="Suppression">The reason for which the address gets no mail now.</param>
public sealed record FailedMail(string? Email, string State, string? Reply, Suppression? Suppression);
