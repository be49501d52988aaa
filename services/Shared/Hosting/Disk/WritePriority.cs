namespace Broadsheet.Hosting.Disk;

/// <summary>The order in which writes stop while a disk fills.</summary>
public enum WritePriority
{
    /// <summary>Large or endless, and able to wait: uploads, imports, renditions and the wire. Stops first.</summary>
    Bulk,

    /// <summary>Stops when only the reserve is left.</summary>
    Normal,

    /// <summary>Takedowns, opt-outs, sign-ins and deletions. May use the reserve, and is always tried.</summary>
    Essential,
}
