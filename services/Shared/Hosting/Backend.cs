namespace Broadsheet.Hosting;

/// <summary>The choice of a process for a part that has several implementations.</summary>
/// <param name="Part">Such as <c>media</c>.</param>
/// <param name="Name">Such as <c>GridFS</c>. Only operators see it. It must have no secret.</param>
public sealed record Backend(string Part, string Name);
