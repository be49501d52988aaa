using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

/// <summary>A picture in a backup. Its file is named after the id of the medium.</summary>
/// <param name="Medium">Facts about the picture.</param>
/// <param name="Bytes">Length of the file.</param>
/// <param name="Sha256">Checksum of the file in hex.</param>
internal sealed record PictureRecord(Medium Medium, long Bytes, string Sha256);
