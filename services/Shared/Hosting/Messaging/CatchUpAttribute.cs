namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Declares how a consumer copes with lost events. One that passes articles to a follower needs no declaration.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class CatchUpAttribute : Attribute
{
    /// <summary>Name of the class that repeats the event or its effect. It may be in another service.</summary>
    public string? By { get; set; }

    /// <summary>The reason why the site can do without the effect.</summary>
    public string? NotNeeded { get; set; }
}
