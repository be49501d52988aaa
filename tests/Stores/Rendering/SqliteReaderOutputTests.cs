namespace Broadsheet.Tests.Stores.Rendering;

/// <inheritdoc />
public sealed class SqliteReaderOutputTests : ReaderOutputTests;
