namespace Broadsheet.Contracts;

/// <summary>The state of a service outside the site, as one process sees it.</summary>
/// <param name="Name">Its name, such as <c>mail-relay</c>.</param>
/// <param name="Problem">A sentence that says what is wrong; absent if nothing is known to be.</param>
/// <param name="Remedy">The steps that an operator takes when it fails.</param>
public sealed record OutsideServiceStatus(string Name, string? Problem, string Remedy);
