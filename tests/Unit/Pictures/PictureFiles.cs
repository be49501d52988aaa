using Broadsheet.Tests.Unit.Rules;

namespace Broadsheet.Tests.Unit.Pictures;

/// <summary>The pictures in <c>Files</c>, which other programs have written.</summary>
internal static class PictureFiles
{
    public static byte[] Read(string name) =>
        File.ReadAllBytes(Path.Combine(ProjectReferenceTests.RepositoryRoot, "tests/Unit/Pictures/Files", name));
}
