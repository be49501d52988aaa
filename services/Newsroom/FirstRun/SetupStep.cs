namespace Broadsheet.Newsroom.FirstRun;

/// <summary>A step of the checklist. Its texts are <c>launch.NAME</c> and <c>launch.about.NAME</c>.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Url">The page on which it is taken; null if it has a form of its own, or needs the server.</param>
/// <param name="IsDone">Whether the site's state shows it. One whose state cannot be read counts as open.</param>
public sealed record SetupStep(string Name, string? Url, bool IsDone);
