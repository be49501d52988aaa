using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Media;

/// <summary>The database's record of a picture whose files are in S3.</summary>
/// <param name="Id">Id of the medium.</param>
/// <param name="Medium">The facts about it.</param>
/// <param name="Location">The bucket and prefix to which it was written, for error messages.</param>
/// <param name="IsComplete">False while a move copies it. Until then the record counts for nothing else.</param>
internal sealed record S3Medium(string Id, Medium Medium, string Location, bool IsComplete)
    : ExtensibleRecord,
        IDocument
{
    public static readonly DocumentField<S3Medium, bool> ByIsComplete = new(medium => medium.IsComplete);

    public static DocumentSchema<S3Medium> Schema { get; } = new("s3Media") { Holds = HeldData.Picture };
}
