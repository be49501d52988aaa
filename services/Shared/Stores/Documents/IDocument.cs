namespace Broadsheet.Stores.Documents;

/// <summary>A record of a <see cref="DocumentCollection{T}"/>. Its properties change by addition only.</summary>
public interface IDocument
{
    string Id { get; }
}
