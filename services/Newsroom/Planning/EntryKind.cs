namespace Broadsheet.Newsroom.Planning;

/// <summary>The kind of a <see cref="CalendarEntry"/>. Its UI text has the prefix <c>calendar.kind.</c>.</summary>
public enum EntryKind
{
    /// <summary>A draft with a planned day. Nothing happens on that day.</summary>
    Planned,

    /// <summary>A story that comes out at its time.</summary>
    Scheduled,

    Published,

    /// <summary>A scheduled change of an article.</summary>
    Change,

    /// <summary>A scheduled launch of a front.</summary>
    Launch,
}
