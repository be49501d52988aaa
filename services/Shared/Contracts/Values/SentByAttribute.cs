namespace Broadsheet.Contracts;

/// <summary>Declares the modules that publish an event, for the diagram of the architecture. None means all.</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class SentByAttribute(params string[] modules) : Attribute
{
    public IReadOnlyList<string> Modules => modules;
}
