namespace Broadsheet.Newsroom.Access;

/// <summary>A person's job in the newsroom, which decides their rights.</summary>
/// <remarks>Its value is the <see cref="Permissions"/> that it gives.</remarks>
public enum Role
{
    /// <summary>Reads articles and writes drafts, but cannot publish them.</summary>
    Writer = Permissions.Read | Permissions.Write,

    /// <summary>Has a writer's rights, and can also publish and kill articles.</summary>
    Editor = Writer | Permissions.Publish | Permissions.Kill,

    /// <summary>Has an editor's rights, and also manages people and settings.</summary>
    Administrator = Editor | Permissions.Administer,
}
