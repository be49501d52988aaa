namespace Broadsheet.Gateway.Hosts;

/// <summary>The role of a request's host name.</summary>
internal enum HostKind
{
    /// <summary>Not a name of this site, or a disabled mirror: 421.</summary>
    Unknown,

    /// <summary>The main address.</summary>
    Main,

    /// <summary>The newsroom's own host name, which serves no readers' pages.</summary>
    Newsroom,

    /// <summary>An enabled mirror.</summary>
    Mirror,

    /// <summary>A name that the site had before it moved.</summary>
    Former,

    /// <summary>Accepted because no main address is configured.</summary>
    Any,

    /// <summary>A mirror whose state this process does not know yet: 503.</summary>
    PendingMirror,
}
