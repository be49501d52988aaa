using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>A picture that a feed names beside the text and within it is shown once, in its largest size.</summary>
public sealed class PictureSizesTests
{
    [Theory]
    [InlineData("https://ferry.example/quay.jpg", "https://ferry.example/quay-300x200.jpg")]
    [InlineData("https://ferry.example/quay.jpg", "https://ferry.example/quay.jpg?w=640&quality=80")]
    [InlineData("https://ferry.example/quay.jpg", "https://i0.wp.com/ferry.example/quay.jpg?resize=300%2C200&ssl=1")]
    [InlineData("https://ferry.example/quay-1024x683.jpg", "https://ferry.example/quay-300x200.jpg")]
    [InlineData("https://i.example/q.jpg?width=460&fit=max&s=b7", "https://i.example/q.jpg?width=140&fit=max&s=a4")]
    [InlineData("https://ferry.example/quay.jpg", "https://cdn.example/w_640/https%3A%2F%2Fferry.example%2Fquay.jpg")]
    [InlineData("https://ferry.example/quay.jpg", "https://x.example/i?u=https%3A%2F%2Fferry.example%2Fquay.jpg&w=64")]
    [InlineData("https://blog.example/img/a/s1600/quay.jpg", "https://blog.example/img/a/s72-c/quay.jpg")]
    public void Two_sizes_of_one_picture_become_one(string large, string small)
    {
        foreach (var (listed, inText) in new[] { (large, small), (small, large) })
        {
            var (body, pictures) = Merge(inText, listed);
            Assert.Equal(Image(large), body);
            Assert.Equal((large, "The quay"), (Assert.Single(pictures).Address, pictures[0].Caption));
        }
        Assert.Equal(large, Assert.Single(PictureSizes.Merge("", [New(small), New(large)]).Pictures).Address);
    }

    [Theory]
    [InlineData("https://ferry.example/get.jpg?id=5", "https://ferry.example/get.jpg?id=6")]
    [InlineData("https://ferry.example/quay-1.jpg", "https://ferry.example/quay-2.jpg")]
    [InlineData("https://ferry.example/a/quay.jpg", "https://ferry.example/b/quay.jpg")]
    public void Different_pictures_stay_two(string one, string other)
    {
        var (body, pictures) = Merge(one, other);
        Assert.Equal(Image(one), body);
        Assert.Equal(other, Assert.Single(pictures).Address);
        Assert.Equal(2, PictureSizes.Merge("", [New(one), New(other)]).Pictures.Count);
    }

    private static (string Body, IReadOnlyList<Picture> Pictures) Merge(string inText, string listed) =>
        PictureSizes.Merge(Image(inText), [New(listed)]);

    private static Picture New(string address) => new() { Address = address, Caption = "The quay" };

    private static string Image(string address) =>
        $"<p><img src=\"{address.Replace("&", "&amp;", StringComparison.Ordinal)}\" alt=\"\">It opens.</p>";
}
